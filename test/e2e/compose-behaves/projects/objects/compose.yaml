# An object store, and a script without `restart` that creates its bucket.
services:
  store:
    image: stand-in/app:1
    environment:
      JOURNAL: /data/buckets
    command: serve /data
    volumes: ["data:/data"]
  buckets:
    image: stand-in/tools:1
    depends_on: [store]
    entrypoint: sh -c "tell http://store:8080 uploads; exit 0"
volumes:
  data:
