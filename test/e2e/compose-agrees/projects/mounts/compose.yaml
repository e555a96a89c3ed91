services:
  web:
    image: nginx:1.27
    read_only: true
    tmpfs: [/run, "/tmp:size=16m"]
    volumes:
      - ./nginx.conf:/etc/nginx/nginx.conf:ro
      - ./site/:/usr/share/nginx/html/:ro,z
      - /etc/localtime:/etc/localtime:ro
      - cache:/var/cache/nginx
      - type: volume
        source: uploads
        target: /uploads
      - type: bind
        source: /var/log
        target: /host/log
        read_only: true
      - type: tmpfs
        target: /scratch
        tmpfs: { size: 1m }
    configs:
      - { source: motd, target: /etc/motd, mode: 0444 }
configs:
  motd:
    content: Costs $$5
volumes:
  cache:
  uploads:
