listens: { app: [8080], cron: [], web: [80] }
first:
  - [app, volumes /var/www/html, echo calendar >/var/www/html/apps, ""]
  - [cron, volumes /files, echo scanned >/files/index, ""]
always:
  - [app, volumes /files, cat /files/index, scanned]
  - [web, volumes /var/www/html, cat /var/www/html/index.php /var/www/html/apps, welcome calendar]
