FROM stand-in/app:1
COPY . /app
