version: "3.8"
services:
  api:
    image: example/api:2
    ports: ["8200:80"]
    networks:
      back: { aliases: [backend] }
    stop_grace_period: 1m30s
    shm_size: 64M
    ulimits: { nproc: 512, nofile: { soft: 1024, hard: 2048 } }
    extra_hosts: { gateway: 192.0.2.1 }
    healthcheck:
      test: wget -q -O- localhost || exit 1
      interval: 1.5s
      timeout: 500ms
      retries: 4
    deploy:
      replicas: 3
      labels: [tier=back]
      placement: { constraints: [node.labels.zone == north] }
      update_config: { parallelism: 2, order: start-first }
      resources:
        limits: { cpus: "0.5", memory: 1.5g }
        reservations: { cpus: 0.25, memory: 128MB }
networks:
  back: { driver: overlay }
