ARG BASE
FROM $BASE AS compiler
USER root
RUN apt-get update --error-on=any && apt-get install --yes --no-install-recommends gcc libc6-dev
COPY sync-commits.c /
RUN gcc -std=c23 -O2 -shared -fPIC -o /sync-commits.so /sync-commits.c

FROM $BASE
USER root
ARG GARAGE_VERSION
RUN micromamba create --yes --prefix /opt/garage --override-channels --channel conda-forge \
      "garage==$GARAGE_VERSION" python=3.15 pip \
    && /opt/garage/bin/pip install --no-cache-dir msgpack==1.2.4 \
    && micromamba clean --yes --force-pkgs-dirs
COPY --from=compiler /sync-commits.so /opt/garage/lib/
ENV PATH=/opt/garage/bin:$PATH
ENTRYPOINT []
