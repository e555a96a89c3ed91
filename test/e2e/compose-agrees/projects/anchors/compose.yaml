x-environment: &environment
  REGION: north
  LEVEL: info
x-more: &more
  LEVEL: debug
  EXTRA: "1"
x-service: &service
  image: example/worker:3
  restart: unless-stopped
  environment: *environment
  command: &command [work, --queue, default]
services:
  first:
    <<: *service
  second:
    image: example/worker:4
    <<: *service
    environment:
      <<: [*environment, *more]
      REGION: south
  third:
    image: example/other:1
    entrypoint: *command
