listens: { server: [80], sessions: [6379] }
always:
  - [server, environment, echo $DBPASS $PASSWORD_ADMIN, pa$$-hunter2 adm1n-hunter2]
  - [server, environment, echo $NEO4J_AUTH, neo4j/gr4ph-hunter2]
  - [server, environment, echo $DSN, "bob:d5n-hunter2@tcp(sql.example)/vault"]
  - [server, environment, echo $CONNECTION, Server=sql.example;Pwd=0dbc-hunter2;]
  - [sessions, command, xargs -0 -n1 </proc/1/cmdline | tail -1, r3dis-hunter2]
