services:
  short:
    image: example/app:1
    ports:
      - 3000
      - "3001-3002"
      - "8000:8000"
      - "9090-9091:8080-8081"
      - "127.0.0.1:8001:8001"
      - "127.0.0.1::5000"
      - "[::1]:6001:6001"
      - "6060:6060/udp"
      - "7000-7010:7000"
    expose: [4000, "4001-4002", 4003/udp]
  long:
    image: example/app:1
    ports:
      - { target: 80, published: "8180", protocol: tcp, mode: host }
      - { target: 53, published: 5353, protocol: udp }
      - { target: 81 }
