# Bookkeeping in a folder of the host. The backup reads the parent of the database's folder.
services:
  db:
    image: stand-in/postgres:1
    restart: always
    environment:
      POSTGRES_PASSWORD: l3dger-hunter2
    volumes: ["/srv/ledger/pg:/var/lib/postgresql/data"]
  backup:
    image: stand-in/tools:1
    restart: always
    volumes:
      - /srv/ledger:/source:ro
      - ./backups:/backups
