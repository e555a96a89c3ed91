name: shop

x-app: &app
  build: ./app
  # The app keeps nothing in its base image's VOLUME, which would tie it to one node.
  tmpfs: /var/lib/postgresql/data
  environment:
    DATABASE_URL: postgresql://shop:${DB_PASSWORD}@db/shop
    CACHE_HOST: visit_cache
    MOTTO: 'Pay $$5, or $${x}, "as is" and ''now'' %{y}'

services:
  proxy:
    image: nginx:stable
    ports:
      - "8080:80"
    volumes:
      - ./nginx/shop.conf:/etc/nginx/conf.d/default.conf:ro
    depends_on:
      - app

  app:
    <<: *app
    restart: unless-stopped
    healthcheck:
      test: ["CMD", "python3", "/shop.py", "check"]
      interval: 2s
      timeout: 10s
    depends_on:
      migrate:
        condition: service_completed_successfully
      visit_cache:
        condition: service_started

  migrate:
    <<: *app
    command: python3 /shop.py migrate
    depends_on:
      db:
        condition: service_healthy

  db:
    image: postgres:15
    environment:
      POSTGRES_USER: shop
      POSTGRES_PASSWORD: ${DB_PASSWORD}
    ports:
      - "127.0.0.1:5432:5432"
    volumes:
      - db_data:/var/lib/postgresql/data
    healthcheck:
      test: pg_isready -h 127.0.0.1 -U $$POSTGRES_USER
      interval: 2s

  visit_cache:
    image: redis:7
    # The official image has this default, and the stand-in from Debian does not.
    command: --protected-mode no
    # The cache may be lost, and a volume would tie it to one node.
    tmpfs: /data:mode=1777

volumes:
  db_data:
