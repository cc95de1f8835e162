name: Like counter
aliases: [distributed counter, G-counter, CRDT]
difficulty: medium
topics: [cap, consistency, replication, quorums]
minutes: 75
chapter: distributed-systems
order: 20
type: LikeCounter
