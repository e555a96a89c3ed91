# A recipe book in three tiers. The proxy shares no network with the database.
services:
  proxy:
    image: stand-in/web:1
    restart: always
    ports: ["8083:80"]
    networks: [front]
  app:
    image: stand-in/app:1
    restart: always
    networks: [front, back]
  db:
    image: stand-in/postgres:1
    restart: always
    ports: ["127.0.0.1:5433:5432"]
    networks: [back]
networks:
  front:
  back:
