# A wiki that writes its settings into a folder which git keeps empty. It has no plugins yet.
services:
  wiki:
    image: stand-in/web:1
    restart: unless-stopped
    ports: ["6875:80"]
    environment:
      DB_HOST: db
    volumes:
      - ./config:/config
      - ./plugins:/plugins:ro
  db:
    image: stand-in/postgres:1
    restart: unless-stopped
    environment:
      POSTGRES_PASSWORD: w1ki-hunter2
    volumes: ["db:/var/lib/postgresql/data"]
volumes:
  db:
