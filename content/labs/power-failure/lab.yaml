name: Power failure
aliases: [write-ahead log, WAL, fsync, group commit]
difficulty: medium
topics: [durability, write-ahead-log, failures]
minutes: 70
chapter: storage
order: 10
type: Store
