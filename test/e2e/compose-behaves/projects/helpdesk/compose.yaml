# A helpdesk that is built from source, and keeps its uploads below that source.
services:
  app:
    build: ./app
    restart: always
    volumes: ["./app/attachments:/app/attachments"]
  mailer:
    build: ./app
    restart: always
    volumes:
      - ./app/attachments:/app/attachments:ro
      - ./app/templates:/etc/templates:ro
