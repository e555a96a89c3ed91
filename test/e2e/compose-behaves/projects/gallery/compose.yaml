# A gallery calls its thumbnailer at a built-in port. The thumbnailer publishes another one.
services:
  web:
    image: stand-in/web:1
    deploy: { placement: { constraints: [node.hostname == h1] } }
    restart: always
    ports: ["8084:80"]
    depends_on: [thumbs]
  thumbs:
    image: stand-in/thumbnails:1
    deploy: { placement: { constraints: [node.hostname == h2] } }
    restart: always
    ports: ["8085:8080"]
