name: B-tree
aliases: [B+ tree, page split, database index, SQLite]
difficulty: hard
topics: [b-tree, durability, write-ahead-log]
minutes: 110
chapter: storage
order: 40
type: BTree
