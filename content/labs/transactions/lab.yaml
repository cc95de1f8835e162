name: Transactions
aliases: [MVCC, snapshot isolation, serializable, write skew, vacuum]
difficulty: hard
topics: [mvcc, transactions, isolation, databases]
minutes: 75
chapter: storage
order: 20
type: Database
