name: Shared rate limiter
aliases: [distributed rate limiter, sliding window, throttling, quota]
difficulty: medium
topics: [rate-limiting, cap, consistency]
minutes: 45
chapter: distributed-systems
order: 30
type: RateLimiter
