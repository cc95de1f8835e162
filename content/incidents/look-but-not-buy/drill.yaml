name: People can look, but not buy
difficulty: medium
minutes: 15
topics: [incidents, debugging]
question: The catalog is as fast as ever, but every checkout fails after two seconds. What do you do?

clock: 17:00
handover: |
  It's the 31st, so half the office is busy closing the books, and nobody has time for us. I made the pools of orders a bit
  smaller this morning, since they were mostly idle. Jonas

alert: {of: buy, bad: 60%, for: 10s}

setup: ["run CREATE TABLE revenue (line INTEGER PRIMARY KEY, cents INTEGER)"]
world:
  - {at: 0s, buy: 4/s}
  - at: 12s
    what: Accounting starts the monthly report
    job:
      name: report
      transaction: true
      times: 7200
      sql: INSERT INTO revenue (cents) SELECT sum(total) FROM orders WHERE state = 'paid'

changes:
  - setting: set connections of orders to 6
    ago: 7 hours
    by: Jonas
    what: Shrink the pools of orders from 8 to 6
  - release: orders 42
    ago: 1 day
    by: Mara
    what: Suggest another card when one is declined
    file: Orders.java
    edits:
      - replace: |
          : new Server.Response(402, "Your bank declined the card.");
        with: |
          : new Server.Response(402, "Your bank declined the card. Try another one.");

signals:
  - id: transaction
    decides: true
    when:
      - {jobs: in a transaction}
      - {gauge: db.transaction.oldest, atLeast: 5}
    asks: Who holds the lock?
    says: A job called "report" has had a transaction open since the errors began. It writes a row every second, and hasn't committed.
  - id: locked
    when:
      - {log: database is locked, of: orders}
      - {trace: INSERT INTO orders, slowerThan: 1500ms}
    asks: What do the logs say?
    says: Reads take a millisecond. The INSERT into orders waits for two seconds, and fails with "database is locked".
  - id: load
    asks: How busy is the database?
    says: It's nearly idle.
  - id: pool
    misleads: The pools are too small now.
    when: {change: set connections of orders}
    asks: What changed?
    says: Jonas shrank the pools from eight to six this morning, and most of these connections are in use now.
    but: They're in use because each one waits for a lock. Six were plenty all day.

actions:
  - do: stop the report
    effect: fixes
    says: Its transaction rolls back, and checkout works at once. Accounting has to run it again, somewhere else.
  - do: restart orders
    effect: nothing
    says: The lock belongs to another process. The new servers wait for it, too.
  - do: set connections of orders to 16
    effect: nothing
    says: More connections wait for the same lock.

cause:
  where: [job, database]
  what: long-transaction
  since: job
  says: The monthly report writes its results in one long transaction. This database allows one writer at a time, so every order
    waits for the report, and gives up after two seconds. Readers don't need the lock, so the catalog is fine.

followUps:
  - asks: What do you check before you kill somebody's transaction?
    touches:
      - Find out what it has changed, and how long the rollback will take.
      - Tell its owner, and make sure that it doesn't restart by itself.
  - asks: Would this happen in PostgreSQL?
    touches:
      - Writers there lock rows, so inserts into another table would go on.
      - A long transaction still blocks the rows that it changed and schema changes, and it holds back vacuum.
  - asks: How should the report run?
    touches:
      - Read from a replica or a snapshot.
      - Write in small batches, and commit each one.

postmortem:
  prevent: Run reports on a copy of the database.
  notice: Alert on any transaction that's older than ten seconds.
  limit: Let the database end a job's transaction after a few seconds.
