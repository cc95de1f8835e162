name: The old price
aliases: [cache-aside, cache invalidation, cache stampede, thundering herd, write-through, refresh-ahead]
difficulty: medium
topics: [caching, stampede, races, consistency]
minutes: 60
chapter: caching
order: 10
type: Shop
