listens: { proxy: [80], app: [8080], db: [5432] }
