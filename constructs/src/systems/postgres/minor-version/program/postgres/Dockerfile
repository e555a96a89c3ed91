ARG BASE
FROM $BASE
USER root
COPY upgrade.sh /upgrade.sh
# Docker's cache has no layer for a new value, so each one asks the package sources again.
ARG MINOR_VERSION
RUN sh /upgrade.sh "$MINOR_VERSION"
