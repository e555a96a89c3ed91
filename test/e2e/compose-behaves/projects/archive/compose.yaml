# A document archive that has been in use, with its data in folders of the project.
services:
  web:
    image: stand-in/app:1
    restart: unless-stopped
    volumes: ["./my documents:/documents"]
  db:
    image: stand-in/postgres:1
    restart: unless-stopped
    volumes: ["./pgdata:/var/lib/postgresql/data"]
