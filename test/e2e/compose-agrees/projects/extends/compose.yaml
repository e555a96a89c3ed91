services:
  web:
    extends: { file: common/base.yaml, service: app }
    environment: [ROLE=web]
    ports: ["8100:8000"]
  worker:
    extends: web
    command: work
    environment: { ROLE: worker }
    ports: !reset []
