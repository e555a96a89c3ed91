needsNetwork: true
listens: { web: [80], thumbs: [8080, 7000] }
