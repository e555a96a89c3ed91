# File sharing. Two services take the app's volumes, of which one has no name.
services:
  app:
    image: stand-in/cms:1
    restart: always
    volumes:
      - /var/www/html
      - files:/files
  cron:
    image: stand-in/tools:1
    restart: always
    volumes_from: [app]
  web:
    image: stand-in/web:1
    restart: always
    volumes_from: [app]
volumes:
  files:
