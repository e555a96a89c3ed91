FROM covey-demo-web:1
LABEL test=many-apps
ARG STAGE
RUN echo "$STAGE" > /www/index.html
