name: Group chat
aliases: [broadcast, causal consistency, vector clocks, gossip]
difficulty: medium
topics: [gossip, ordering, delivery, consistency]
minutes: 75
chapter: distributed-systems
order: 40
type: GroupChat
