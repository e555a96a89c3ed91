listens: { wiki: [80], db: [5432] }
first:
  - [wiki, volumes /config, echo dark >/config/theme, ""]
  - [wiki, port, "tell http://db:5432 page", ""]
always:
  - [wiki, volumes /config, cat /config/theme, dark]
  - [wiki, volumes /plugins, ls -A /plugins && touch /plugins/a 2>&1 | grep -o Read-only, Read-only]
  - [db, volumes /var/lib/postgresql/data, cat $JOURNAL, page]
  - [db, environment, echo $POSTGRES_PASSWORD, w1ki-hunter2]
