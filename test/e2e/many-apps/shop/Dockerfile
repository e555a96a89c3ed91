FROM covey-system-base:1
RUN apt-get update && apt-get install -y --no-install-recommends python3-pip && rm -rf /var/lib/apt/lists/*
COPY packages /packages
RUN pip install --break-system-packages --no-cache-dir --no-index /packages/*.whl
WORKDIR /app
RUN wagtail start shop .
COPY local.py shop/settings/
ENV DJANGO_SETTINGS_MODULE=shop.settings.production
RUN python3 manage.py collectstatic --no-input
COPY web.py orders.py work.py ./
# manage.py asks for this name.
RUN ln -s python3 /usr/bin/python
USER nobody
EXPOSE 8000
LABEL test=many-apps
CMD ["uvicorn", "--host=0.0.0.0", "--lifespan=off", "--no-access-log", "web:application"]
