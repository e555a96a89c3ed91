services:
  root:
    image: example/app:5
    env_file: app.env
  app:
    extends: root
    command: serve
    environment: { ROLE: none, LEVEL: info }
    volumes: ["./app.conf:/etc/app.conf:ro"]
