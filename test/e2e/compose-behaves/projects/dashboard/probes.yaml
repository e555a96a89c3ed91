listens: { web: [80], app: [8080] }
first:
  - [app, volumes /config, sed -i s/news/weather/ /config/bookmarks.txt && rm /config/example.txt, ""]
always:
  - [app, build, echo $EDITION, dashboard]
  - [app, volumes /config, cat /config/*.txt, weather]
  - [app, volumes /config/icons, ls /config/icons, dot.gif]
  - [web, volumes /icons, crc32 </icons/dot.gif, "27951378"]
  - [web, volumes /icons, touch /icons/a 2>&1 | grep -o Read-only, Read-only]
  - [web, volumes /www/favicon.gif, crc32 </www/favicon.gif, "27951378"]
