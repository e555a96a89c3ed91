ARG BASE
FROM $BASE
COPY install.sh /recipe/
# The least version. A new value builds the image again.
ARG VERSION
RUN sh /recipe/install.sh && rm -r /recipe
