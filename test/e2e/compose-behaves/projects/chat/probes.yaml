listens: { proxy: [80], my_api: [8080] }
always:
  - [proxy, links, reach libc upstream 8080, "chat/my_api:8080"]
  - - proxy
    - volumes /etc/nginx/nginx.conf
    - reach dns my_api 8080 $(awk '/resolver/ { print $2 }' /etc/nginx/nginx.conf)
    - chat/my_api:8080
