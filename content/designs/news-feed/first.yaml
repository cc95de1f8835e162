# The first design, at 0.5% of the peak: every feed queries all 200 accounts that its reader follows.
requests:
  feed: {rate: 35/s}
run: {warmup: 2s, duration: 60s}
entry: feed
components:
  feed:  {kind: service, machines: 6, calls: [{to: posts, times: 200, parallel: true}]}
  posts: {kind: database, machines: 4, service: exponential 10ms}
