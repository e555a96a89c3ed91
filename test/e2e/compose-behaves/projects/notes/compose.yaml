# A notebook whose database and settings are single files, and a replicator that reads the database.
services:
  app:
    image: stand-in/app:1
    restart: unless-stopped
    volumes:
      - ./notes.db:/notes.db
      - ./settings.ini:/app/settings.ini
  replicator:
    image: stand-in/tools:1
    restart: unless-stopped
    volumes: ["./notes.db:/source/notes.db:ro"]
