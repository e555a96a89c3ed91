# A broker that binds to its service's name, and has another host name. Its consumer has no `restart`.
services:
  broker:
    image: stand-in/tools:1
    restart: always
    hostname: rabbit
    environment:
      BIND: broker
      LISTEN: "5672"
    expose: ["5672"]
  consumer:
    image: stand-in/tools:1
    command: serve --queue mail
    depends_on: [broker]
