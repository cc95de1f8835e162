name: Write later
aliases: [write-behind, write-back, view counter, batching, group commit]
difficulty: medium
topics: [caching, idempotency, durability]
minutes: 45
chapter: caching
order: 20
type: ViewCounter
