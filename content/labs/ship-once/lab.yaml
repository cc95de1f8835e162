name: Ship once
aliases: [idempotency key, transactional outbox, idempotent consumer, exactly once, RabbitMQ]
difficulty: medium
topics: [idempotency, delivery, retries, durability]
minutes: 50
chapter: messaging
order: 10
type: Shop
