# Each stage becomes the image stand-in/STAGE:1. LISTEN is a product's built-in default, which no
# import can see.
ARG BUSYBOX
ARG DEBIAN

FROM $BUSYBOX AS tools
COPY serve.sh /bin/serve
COPY answer.sh /www/cgi-bin/index.cgi
COPY reach.sh /bin/reach
COPY tell.sh /bin/tell
RUN busybox --install -s /bin && rm /www/index.html
CMD ["serve"]

FROM tools AS web
ENV LISTEN=80
EXPOSE 80

FROM tools AS app
ENV LISTEN=8080
EXPOSE 8080

FROM tools AS postgres
ENV LISTEN=5432 JOURNAL=/var/lib/postgresql/data/journal
EXPOSE 5432

FROM tools AS redis
COPY serve.sh /bin/redis-server
ENV LISTEN=6379
EXPOSE 6379

FROM tools AS unexposed
ENV LISTEN=9100

FROM app AS thumbnails
ENV LISTEN="8080 7000"

FROM tools AS index
ENV LISTEN="7700 7701" JOURNAL=/tmp/journal

FROM tools AS loader
CMD ["tell", "http://index:7701", "loaded"]

FROM app AS cms
RUN mkdir -p /var/www/html && echo welcome >/var/www/html/index.php \
  && chown -R 33:33 /var/www/html && chmod 750 /var/www/html
USER 33:33

# Debian's busybox has no server for UDP, and every image of Debian has Perl.
FROM $DEBIAN AS udp
USER root
COPY --from=tools /bin/busybox /bin/serve /bin/reach /usr/local/bin/
COPY --from=tools /www/ /www/
COPY udp.pl /usr/local/bin/udp
RUN busybox --install -s /usr/local/bin
ENV PATH=/usr/local/bin:/usr/bin
STOPSIGNAL SIGTERM
CMD ["serve"]

FROM udp AS collector
ENV LISTEN="8125/udp 8126"

FROM udp AS relay
ENV LISTEN="3478 3478/udp 49160/udp"
