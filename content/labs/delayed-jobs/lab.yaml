name: Delayed jobs
aliases: [job scheduler, task queue, visibility timeout, dead letter queue, exponential backoff]
difficulty: medium
topics: [retries, delivery, failures, durability]
minutes: 60
chapter: messaging
order: 20
type: Scheduler
