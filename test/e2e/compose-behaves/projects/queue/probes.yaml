listens: { broker: [5672], consumer: [] }
always:
  - [broker, hostname, hostname, rabbit]
