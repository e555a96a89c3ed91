listens: { app: [8080], mailer: [8080] }
first:
  - [app, volumes /app/attachments, echo invoice >/app/attachments/new.pdf, ""]
always:
  - [app, volumes /app/attachments, ls /app/attachments, new.pdf screen.gif]
  - [mailer, volumes /app/attachments, cat /app/attachments/new.pdf, invoice]
  - [mailer, volumes /etc/templates, cat /etc/templates/reply.txt, thanks]
