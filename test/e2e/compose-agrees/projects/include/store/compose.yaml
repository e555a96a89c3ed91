services:
  cache:
    image: redis:${VERSION}
    command: redis-server /etc/redis.conf
    environment: [OUTER, VERSION]
    volumes: ["./redis.conf:/etc/redis.conf:ro", "data:/data"]
volumes:
  data:
