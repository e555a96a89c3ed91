services:
  web:
    image: nginx:1.27
    command: [nginx, -g, daemon off;]
    environment: { MODE: base, KEPT: 1, DROPPED: 1 }
    ports: ["8080:80", "8443:443"]
    volumes: ["cache:/var/cache/nginx", "logs:/var/log/nginx"]
    depends_on: [api]
    logging: { driver: json-file, options: { max-size: 1m } }
  api:
    image: example/api:1
    command: serve --debug
    ports: ["9000:9000"]
    environment: [A=1, B=2]
  debug:
    image: busybox:1.36
volumes: { cache: , logs: , other-logs: }
