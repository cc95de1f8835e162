name: Who's alive?
aliases: [gossip, membership, failure detector, heartbeats, SWIM]
difficulty: medium
topics: [gossip, failure-detection]
minutes: 60
chapter: distributed-systems
order: 70
type: Membership
