services:
  app:
    image: example/app:1
    env_file:
      - first.env
      - path: second.env
      - path: absent.env
        required: false
      - path: raw.env
        format: raw
    environment:
      OWN: wins
