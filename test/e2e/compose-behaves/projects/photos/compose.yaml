# A photo library. The importer's inbox is a folder inside the library.
services:
  server:
    image: stand-in/app:1
    restart: always
    ports: ["2283:8080"]
    volumes: ["${LIBRARY}:/media"]
  importer:
    image: stand-in/app:1
    restart: always
    volumes: ["${LIBRARY}/in:/inbox"]
