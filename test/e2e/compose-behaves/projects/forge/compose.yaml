# A git forge that has been in use, with its data in Docker's volumes.
services:
  server:
    image: stand-in/app:1
    restart: always
    environment:
      LISTEN: 8080 22
    ports: ["3000:8080", "2222:22"]
    volumes: ["repos:/data"]
  db:
    image: stand-in/postgres:1
    restart: always
    volumes: ["db:/var/lib/postgresql/data"]
volumes:
  repos:
  db:
    name: forge_database
