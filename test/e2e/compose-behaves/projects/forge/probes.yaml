listens: { server: [8080, 22], db: [5432] }
earlier:
  - [server, volumes /data, cd /data && mkdir git && echo c0ffee >git/main && ln -s main git/HEAD, ""]
  - [server, volumes /data, "chown -R 1000:1000 /data && chmod 600 /data/git/main", ""]
  - [db, volumes /var/lib/postgresql/data, echo alice >$JOURNAL, ""]
first:
  - [server, port, "tell http://db:5432 bob", ""]
always:
  - [server, volumes /data, readlink /data/git/HEAD && cat /data/git/HEAD, main c0ffee]
  - [server, volumes /data, "stat -c %u:%g:%a /data /data/git/main", "1000:1000:755 1000:1000:600"]
  - [db, volumes /var/lib/postgresql/data, cat $JOURNAL, alice bob]
