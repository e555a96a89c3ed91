FROM stand-in/app:1
ENV EDITION=dashboard
