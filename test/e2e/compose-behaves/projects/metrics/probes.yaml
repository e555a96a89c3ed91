needsNetwork: true
listens: { app: [], collector: [8125/udp, 8126] }
