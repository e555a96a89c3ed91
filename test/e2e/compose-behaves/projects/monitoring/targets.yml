targets: ["exporter:9102"]
