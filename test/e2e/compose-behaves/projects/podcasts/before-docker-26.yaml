# Docker has `volume.subpath` since version 26. An older one mounts the same folder by its path.
services:
  feed:
    volumes: ["/var/lib/docker/volumes/podcasts_data/_data/public:/feed"]
