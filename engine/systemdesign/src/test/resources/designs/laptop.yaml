load: {rate: 7100/s}
components:
  laptop: {servers: 1, service: constant 0.0001ms}
entry: laptop
