# Rails takes the rest from DATABASE_URL.
production:
  adapter: postgresql
