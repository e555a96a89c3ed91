# A proxy, an app and its index in two networks. Only the app reaches both others.
services:
  proxy:
    image: stand-in/web:1
    restart: always
    ports: ["8086:80"]
    networks: [front]
  app:
    image: stand-in/unexposed:1
    deploy: { placement: { constraints: [node.hostname == h1] } }
    restart: always
    networks: [front, back]
  index:
    image: stand-in/index:1
    deploy: { placement: { constraints: [node.hostname == h2] } }
    restart: always
    networks: [back]
networks:
  front:
  back:
