services:
  web:
    command: nginx -g 'daemon off; worker_processes 2;'
    environment:
      MODE: override
      DROPPED: !reset null
    ports: ["8080:80", "8081:81"]
    volumes: ["other-logs:/var/log/nginx"]
    logging: { driver: local }
  api:
    image: example/api:2
    command: !reset null
    ports: !override ["9001:9000"]
    environment: !override { C: "3" }
  debug: !reset null
