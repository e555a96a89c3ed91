FROM debian:12-slim
RUN apt-get update && apt-get install -y --no-install-recommends nodejs && rm -rf /var/lib/apt/lists/*
WORKDIR /app
ADD packages/node_modules.tar .
COPY migrate.cjs .
# By default, Unleash migrates at each start, needs TLS to PostgreSQL, and calls its makers.
ENV NODE_ENV=production DATABASE_DISABLE_MIGRATION=true DATABASE_SSL=false CHECK_VERSION=false SEND_TELEMETRY=false
USER nobody
EXPOSE 4242
CMD ["node", "node_modules/unleash-server/dist/server.js"]
