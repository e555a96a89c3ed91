listens: { scraper: [9090], exporter: [8125/udp, 9102] }
always:
  - [scraper, configs, grep -c exporter /etc/targets.yml, "1"]
