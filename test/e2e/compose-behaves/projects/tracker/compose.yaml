# An issue tracker. Its migration runs once, from the app's image, before the app starts.
services:
  web:
    image: stand-in/app:1
    restart: always
    command: sh -c "tell http://db:5432 started && exec serve"
    depends_on:
      schema: { condition: service_completed_successfully }
  schema:
    image: stand-in/app:1
    command: tell http://db:5432 migrated
    depends_on:
      db: { condition: service_healthy }
  db:
    image: stand-in/postgres:1
    restart: always
    healthcheck: { test: "wget -q -O - http://127.0.0.1:5432/", interval: 3s }
    volumes: ["db:/var/lib/postgresql/data"]
volumes:
  db:
