include:
  - store/compose.yaml
services:
  app:
    image: example/app:${VERSION:-1}
    depends_on: [cache]
    environment: { CACHE: "redis://cache:6379" }
