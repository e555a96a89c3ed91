listens: { studio: [8080], feed: [80] }
first:
  - [studio, volumes /data, touch /data/draft.mp3 /data/public/pilot.mp3, ""]
  - [feed, volumes /feed, echo 7 >/feed/plays, ""]
always:
  - [feed, volumes /feed, ls -A /feed, pilot.mp3 plays]
  - [studio, volumes /data, cat /data/public/plays, "7"]
