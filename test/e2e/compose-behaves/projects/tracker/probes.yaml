listens: { web: [8080], db: [5432] }
always:
  - [db, depends_on, head -2 $JOURNAL, migrated started]
  - [db, restart, grep -c migrated $JOURNAL, "1"]
