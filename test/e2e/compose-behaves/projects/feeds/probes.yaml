listens: { reader: [8080], cache: [6379] }
always:
  - [reader, tmpfs, "stat -c %u:%g:%a /run", "1000:1000:750"]
  - [reader, tmpfs, test ! -e /run/echo && cp /bin/busybox /run/echo && /run/echo runs, runs]
  - [reader, tmpfs, cp /bin/busybox /tmp/echo && /tmp/echo runs 2>&1 | grep -o denied, denied]
  - [reader, read_only, touch /a 2>&1 | grep -o Read-only, Read-only]
  - [cache, volumes /data, stat -c %a /data && grep /data /proc/mounts | grep -o size=8192k, 700 size=8192k]
