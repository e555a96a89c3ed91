# A bookmark manager that calls its crawler at a built-in port, which no file and no image declares.
services:
  web:
    image: stand-in/app:1
    restart: always
  crawler:
    image: stand-in/unexposed:1
    restart: always
