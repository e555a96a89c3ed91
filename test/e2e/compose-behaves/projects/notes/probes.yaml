listens: { app: [8080], replicator: [] }
first:
  - [app, volumes /notes.db, echo milk >>/notes.db, ""]
  - [app, volumes /app/settings.ini, echo theme=dark >>/app/settings.ini, ""]
always:
  - [app, volumes /notes.db, cat /notes.db, milk]
  - [app, volumes /app/settings.ini, cat /app/settings.ini, language=en theme=dark]
  - [replicator, volumes /source/notes.db, cat /source/notes.db, milk]
  - [replicator, volumes /source/notes.db, touch /source/notes.db 2>&1 | grep -o Read-only, Read-only]
