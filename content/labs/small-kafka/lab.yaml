name: A small Kafka
aliases: [partitioned log, consumer group, offsets, rebalancing, message broker]
difficulty: hard
topics: [ordering, delivery, sharding, failures]
minutes: 75
chapter: messaging
order: 30
type: Broker
