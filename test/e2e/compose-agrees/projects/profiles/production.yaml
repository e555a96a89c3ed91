services:
  app:
    environment: { STAGE: production }
