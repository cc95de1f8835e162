# The index only has room for the searches that miss both caches.
requests:
  search: {rate: 1389/s}
  book: {rate: 7/s}
  edit: {rate: 69/s}
  import: {rate: 139/s}
run: {warmup: 5s, duration: 60s}
entry: balancer
components:
  balancer:  {kind: balancer, machines: 2, calls: [{to: finder, for: search}, {to: hosting, for: [book, edit, import]}]}
  finder:    {kind: service, machines: 2, calls: [recent]}
  recent:    {kind: memory, servers: 32, hits: 0.2, misses: [results]}
  results:   {kind: cache, machines: 2, hits: 0.5, misses: [places]}
  places:    {kind: index, machines: 3}
  hosting:   {kind: service, machines: 2, calls: [calendars, {to: indexers, for: [book, edit], wait: false}, {to: importers, for: import, wait: false}]}
  calendars: {kind: database, machines: 2}
  indexers:  {kind: worker, machines: 3, service: exponential 40ms, calls: [places]}
  importers: {kind: worker, machines: 3, service: exponential 40ms, calls: [places]}
