listens: { store: [8080] }
first:
  - [store, volumes /data, until test -s /data/buckets; do sleep 1; done, ""]
always:
  - [store, restart, cat /data/buckets, uploads]
