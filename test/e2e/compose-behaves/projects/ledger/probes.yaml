listens: { db: [5432], backup: [] }
first:
  - [db, volumes /var/lib/postgresql/data, echo rent >$JOURNAL, ""]
  - [backup, volumes /source, cp /source/pg/journal /backups/monday, ""]
always:
  - [db, environment, echo $POSTGRES_PASSWORD, l3dger-hunter2]
  - [backup, volumes /source, cat /source/pg/journal, rent]
  - [backup, volumes /source, touch /source/a 2>&1 | grep -o Read-only, Read-only]
  - [backup, volumes /backups, cat /backups/monday, rent]
