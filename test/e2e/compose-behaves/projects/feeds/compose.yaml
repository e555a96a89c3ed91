# A hardened feed reader. It writes only to memory, and starts programs from /run.
services:
  reader:
    image: stand-in/app:1
    restart: always
    read_only: true
    user: "1000:1000"
    tmpfs:
      - /run:exec,uid=1000,gid=1000,mode=750
      - /tmp
  cache:
    image: stand-in/redis:1
    restart: always
    volumes:
      - { type: tmpfs, target: /data, tmpfs: { size: 8m, mode: 0o700 } }
