needsNetwork: true
listens: { app: [9100], index: [7700, 7701] }
first:
  - [index, depends_on, cat $JOURNAL, loaded]
