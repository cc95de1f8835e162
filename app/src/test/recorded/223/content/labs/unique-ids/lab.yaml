name: Unique IDs
aliases: [ID generator, Snowflake, UUID]
difficulty: easy
topics: [clocks, durability, ordering]
minutes: 30
type: IdGenerator
