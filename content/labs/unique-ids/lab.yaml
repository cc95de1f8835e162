name: Unique IDs
aliases: [ID generator, Snowflake, UUID]
difficulty: easy
topics: [clocks, durability, ordering]
minutes: 30
chapter: distributed-systems
order: 10
type: IdGenerator
