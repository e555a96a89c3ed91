services:
  app:
    image: example/app:1
  exporter:
    image: example/exporter:1
    profiles: [metrics, all]
  debugger:
    image: busybox:1.36
    profiles: [debug]
