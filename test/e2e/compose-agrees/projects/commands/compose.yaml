services:
  quotes:
    image: busybox:1.36
    command: echo "a  b" 'c "d"' e\ f "" g"h"'i' "j\"k" 'l\m' "n\to" p\nq
  shell:
    image: busybox:1.36
    entrypoint: /bin/sh -c
    command:
      - |
        echo "$$HOSTNAME" `date` $$(id -u)
        exec sleep 1000
  folded:
    image: busybox:1.36
    command: >
      sh -c "echo one &&
             echo two"
  cut:
    image: busybox:1.36
    command: sleep 1000 && echo never
  substitution:
    image: busybox:1.36
    command: echo $$(date +%s) `id -u` 2>/dev/null
