# Monitoring. Only a configuration file names the exporter's port, and metrics arrive by UDP.
services:
  scraper:
    image: stand-in/udp:1
    restart: always
    environment:
      LISTEN: "9090"
    ports: ["9090:9090"]
    configs:
      - { source: targets, target: /etc/targets.yml }
  exporter:
    image: stand-in/udp:1
    restart: always
    environment:
      LISTEN: 8125/udp 9102
    expose: [8125/udp]
configs:
  targets:
    file: ./targets.yml
