name: Raft
aliases: [consensus, leader election, replicated log, linearizable key-value store]
difficulty: hard
topics: [consensus, raft, replication, consistency]
minutes: 300
chapter: distributed-systems
order: 100
type: Raft
