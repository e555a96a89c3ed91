listens: { server: [8080], importer: [8080] }
first:
  - [importer, volumes /inbox, echo cat >/inbox/cat.jpg && ls /inbox, cat.jpg]
  - [server, volumes /media, echo index >/media/index && mv /media/in/cat.jpg /media/in/seen.jpg, ""]
always:
  - [server, volumes /media, cat /media/index /media/in/seen.jpg, index cat]
  - [importer, volumes /inbox, ls -A /inbox, seen.jpg]
