listens: { web: [8080], crawler: [9100] }
excused:
  "web: reach libc crawler 9100": nobody
  "web: reach dns crawler 9100": nobody
problem: [bookmarks-crawler, "9100", port]
