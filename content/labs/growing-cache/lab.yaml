name: A cache that grows
aliases: [consistent hashing, hash ring, virtual nodes, resharding, distributed cache]
difficulty: medium
topics: [consistent-hashing, sharding, caching]
minutes: 75
chapter: distributed-systems
order: 80
type: Cache
