name: Book a trip
aliases: [saga, compensating transaction, idempotency key]
difficulty: medium
topics: [transactions, saga, idempotency, retries]
minutes: 60
chapter: distributed-systems
order: 60
type: TravelAgency
