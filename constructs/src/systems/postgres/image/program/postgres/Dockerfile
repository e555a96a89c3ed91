ARG BASE
FROM $BASE
COPY pgdg.sources install.sh /recipe/
# The least version of each major one. A new value builds the image again.
ARG VERSIONS
ARG MINOR_VERSION
RUN sh /recipe/install.sh && rm -r /recipe
ENV LANG=C.UTF-8 COVEY_POSTGRES=1
