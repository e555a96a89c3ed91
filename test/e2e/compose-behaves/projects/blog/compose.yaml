# A blog whose volume gets the image's files and their owner. A proxy serves the same files.
services:
  proxy:
    image: stand-in/web:1
    restart: always
    depends_on: [php]
    ports: ["8081:80"]
    volumes: ["html:/var/www/html:ro"]
  php:
    image: stand-in/cms:1
    restart: always
    volumes: ["html:/var/www/html"]
volumes:
  html:
