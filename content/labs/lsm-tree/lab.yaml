name: LSM tree
aliases: [log-structured merge tree, SSTable, compaction, RocksDB]
difficulty: hard
topics: [lsm-tree, durability, write-ahead-log]
minutes: 100
chapter: storage
order: 30
type: LsmTree
