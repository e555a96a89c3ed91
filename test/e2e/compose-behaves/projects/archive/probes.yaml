listens: { web: [8080], db: [5432] }
earlier:
  # This is more than a deploy carries into a new volume.
  - [web, volumes /documents, cd /documents && head -c 70000000 /dev/urandom >"tax ä.pdf", ""]
  - [web, volumes /documents, cd /documents && md5sum *.pdf >sums && chown 1000 sums, ""]
  - [db, volumes /var/lib/postgresql/data, echo tax >$JOURNAL, ""]
  - [db, volumes /var/lib/postgresql/data, cd /var/lib/postgresql && chown -R 999 data && chmod 700 data, ""]
first:
  - [web, port, "tell http://db:5432 lease", ""]
always:
  - [web, volumes /documents, cd /documents && md5sum -c sums, "tax ä.pdf: OK"]
  - [web, volumes /documents, stat -c %u /documents/sums, "1000"]
  - [db, volumes /var/lib/postgresql/data, cat $JOURNAL, tax lease]
  - [db, volumes /var/lib/postgresql/data, "stat -c %u:%a /var/lib/postgresql/data $JOURNAL", "999:700 999:644"]
