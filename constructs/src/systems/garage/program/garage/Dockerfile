ARG BASE
FROM $BASE
USER root
ARG GARAGE_VERSION
RUN micromamba create --yes --prefix /opt/garage --override-channels --channel conda-forge \
      "garage==$GARAGE_VERSION" python=3.15 pip \
    && /opt/garage/bin/pip install --no-cache-dir msgpack==1.2.4 \
    && micromamba clean --yes --force-pkgs-dirs
ENV PATH=/opt/garage/bin:$PATH
ENTRYPOINT []
