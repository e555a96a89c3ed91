name: named-${PORT}
services:
  app:
    image: example/app:${NESTED}
    command: run --say "${GREETING}" ${GREETING} --home $$HOME
    ports: ["${PORT:-80}:${INNER:-3000}"]
    environment:
      PLAIN: $TAG/${TAG}x
      DEFAULTS: ${EMPTY:-a} ${EMPTY-b} ${ABSENT-c} ${ABSENT:-}
      OTHERWISE: ${TAG:+a} ${EMPTY:+b} ${EMPTY+c} ${ABSENT+d}
      REQUIRED: ${TAG:?give a tag}${EMPTY?}
      NESTED: ${ABSENT:-${EMPTY:-${TAG}}}!
      ADDRESS: ${ABSENT:-::1}
      JSON: '${ABSENT:-{"a":{"b":1}}} and ${TAG}'
      DOLLARS: $$TAG $${TAG} $$$TAG $1 a$ $ %{x} $$$${y}
      PROJECT: ${COMPOSE_PROJECT_NAME}
      TAG:
