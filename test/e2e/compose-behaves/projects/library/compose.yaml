# A job fills an index before the app starts. Only the job's image knows the index's port.
services:
  app:
    image: stand-in/unexposed:1
    restart: always
    depends_on:
      load: { condition: service_completed_successfully }
  load:
    image: stand-in/loader:1
    deploy: { placement: { constraints: [node.hostname == h1] } }
    depends_on: [index]
  index:
    image: stand-in/index:1
    deploy: { placement: { constraints: [node.hostname == h2] } }
    restart: always
