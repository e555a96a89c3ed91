FROM covey-plain-postgres:1
COPY shop.py /shop.py
USER nobody
STOPSIGNAL SIGTERM
EXPOSE 8000
ENTRYPOINT []
CMD ["python3", "/shop.py"]
