name: Two banks
aliases: [two-phase commit, 2PC, atomic commit, distributed transaction]
difficulty: hard
topics: [transactions, two-phase-commit, durability]
minutes: 75
chapter: distributed-systems
order: 90
type: Bank
