# A podcast host. The feed gets only a subfolder of the studio's volume.
services:
  studio:
    image: stand-in/app:1
    restart: always
    command: sh -c "mkdir -p /data/public && exec serve"
    healthcheck: { test: test -d /data/public, interval: 3s }
    volumes: ["data:/data"]
  feed:
    image: stand-in/web:1
    restart: always
    depends_on:
      studio: { condition: service_healthy }
    volumes:
      - { type: volume, source: data, target: /feed, volume: { subpath: public } }
volumes:
  data:
