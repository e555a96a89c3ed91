FROM debian:12-slim
RUN apt-get update && apt-get install -y --no-install-recommends python3-pip && rm -rf /var/lib/apt/lists/*
COPY packages /packages
RUN pip install --break-system-packages --no-cache-dir --no-index /packages/*.whl
WORKDIR /app
RUN wagtail start shop .
COPY local.py shop/settings/
ENV DJANGO_SETTINGS_MODULE=shop.settings.production
RUN python3 manage.py collectstatic --no-input
USER nobody
EXPOSE 8000
CMD ["gunicorn", "--bind=0.0.0.0:8000", "--preload", "--threads=4", "--timeout=120", "shop.wsgi"]
