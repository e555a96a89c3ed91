# A password vault that only a proxy on the host may reach. Its passwords have unusual names.
services:
  server:
    image: stand-in/web:1
    restart: always
    ports: ["127.0.0.1:8082:80"]
    environment:
      DBPASS: ${DBPASS}
      PASSWORD_ADMIN: adm1n-hunter2
      NEO4J_AUTH: neo4j/gr4ph-hunter2
      DSN: bob:d5n-hunter2@tcp(sql.example)/vault
      CONNECTION: Server=sql.example;Pwd=0dbc-hunter2;
  sessions:
    image: stand-in/redis:1
    restart: always
    command: redis-server --requirepass r3dis-hunter2
