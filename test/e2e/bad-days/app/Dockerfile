ARG POSTGRES
FROM $POSTGRES AS client
# The test removes the images that have this label.
LABEL test=bad-days
# Only psql and its libraries, so that each release is small.
RUN mkdir -p /client/usr/local/bin && cp /usr/lib/postgresql/15/bin/psql /client/usr/local/bin \
  && ldd /client/usr/local/bin/psql | grep -o '/[^ ]*' | xargs cp --parents --dereference -t /client

FROM covey-demo-web:1
LABEL test=bad-days
COPY --from=client /client /
COPY . /app
CMD ["sh", "/app/serve.sh", "web"]
