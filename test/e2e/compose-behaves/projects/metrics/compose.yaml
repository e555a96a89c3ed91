# An app sends metrics by UDP and traces by TCP. It is told only the collector's name.
services:
  app:
    image: stand-in/udp:1
    deploy: { placement: { constraints: [node.hostname == h1] } }
    restart: always
    environment:
      AGENT_HOST: collector
  collector:
    image: stand-in/collector:1
    deploy: { placement: { constraints: [node.hostname == h2] } }
    restart: always
