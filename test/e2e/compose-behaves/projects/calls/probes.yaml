needsNetwork: true
listens: { east: [3478, 3478/udp, 49160/udp], west: [3478, 3478/udp, 49160/udp] }
