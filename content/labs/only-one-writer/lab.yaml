name: Only one writer
aliases: [distributed lock, lease, fencing token]
difficulty: medium
topics: [locks, failures, durability]
minutes: 45
chapter: distributed-systems
order: 50
type: OnlyOneWriter
