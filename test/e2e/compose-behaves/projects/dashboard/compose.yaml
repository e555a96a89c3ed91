# A start page with binary icons, and a built editor whose folder has settings and a nested mount.
services:
  web:
    image: stand-in/web:1
    restart: always
    volumes:
      - ./icons:/icons:ro
      - ./favicon.gif:/www/favicon.gif:ro
  app:
    build: ./app
    restart: always
    volumes:
      - ./config:/config
      - ./icons:/config/icons:ro
