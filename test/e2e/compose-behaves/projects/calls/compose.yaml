# Two relays call each other by several names, at one number for TCP and UDP, and at a media port.
services:
  east:
    image: stand-in/relay:1
    deploy: { placement: { constraints: [node.hostname == h1] } }
    restart: always
    container_name: calls_east
  west:
    image: stand-in/relay:1
    deploy: { placement: { constraints: [node.hostname == h2] } }
    restart: always
    networks:
      default: { aliases: [turn] }
