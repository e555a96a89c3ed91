listens: { proxy: [80], php: [8080] }
first:
  - [php, volumes /var/www/html, echo edited >>/var/www/html/index.php, ""]
always:
  - [php, volumes /var/www/html, "stat -c %u:%g:%a /var/www/html /var/www/html/*", "33:33:750 33:33:644"]
  - [proxy, volumes /var/www/html, cat /var/www/html/index.php, welcome edited]
