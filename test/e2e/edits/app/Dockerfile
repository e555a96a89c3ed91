FROM covey-demo-web:1
# The test removes the images that have this label.
LABEL test=edits
ARG STAGE
ENV STAGE=$STAGE
COPY . /app
CMD ["sh", "-c", "exec httpd -f -p $HTTP_PORT -h /app"]
