needsNetwork: true
listens: { proxy: [80], app: [9100], index: [7700] }
