# A chat server with several names. Its health check calls it by name, and the proxy asks Docker's resolver.
services:
  proxy:
    image: stand-in/web:1
    restart: always
    links: ["my_api:upstream"]
    volumes: ["./nginx.conf:/etc/nginx/nginx.conf:ro"]
  my_api:
    image: stand-in/app:1
    restart: always
    container_name: chat_backend
    healthcheck: { test: "wget -q -O - http://my_api:8080/", interval: 3s }
    networks:
      default:
        aliases: [api, xmpp.chat.internal]
