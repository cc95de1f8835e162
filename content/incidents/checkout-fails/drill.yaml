name: Checkout fails every afternoon
difficulty: medium
minutes: 20
topics: [incidents, debugging]
question: Checkout is down, for the third afternoon in a row. What do you do?

clock: 14:58
handover: |
  Checkout broke on Tuesday and on Wednesday, both times around three in the afternoon. I restarted the orders servers,
  and that helped until the next day. We have the most customers in the afternoon, so we may need more servers. It's
  almost three now. Good luck! Jonas

alert: {of: buy, bad: 30%, for: 10s}

setup: [set connections of orders to 6]
world:
  - {at: 0s, buy: 6/s}
  - {at: 10s, what: New York wakes up, referred: 8%}

changes:
  - release: catalog 17
    ago: 5 hours
    by: Ines
    what: Show cheaper tea first
    file: Catalog.java
    edits:
      - replace: |
          var teas = db.run("SELECT * FROM products WHERE category = ?", category);
        with: |
          var teas = db.run("SELECT * FROM products WHERE category = ? ORDER BY cents", category);
  - release: orders 42
    ago: 3 days
    by: Mara
    what: Tell people why their card was declined
    file: Orders.java
    edits:
      - replace: |
          database.with(db -> settle(db, id, charge.get("state")));
          return charge.get("state").equals("paid")
                  ? new Server.Response(201, "order=" + id)
                  : new Server.Response(402, "Your bank declined the card.");
        with: |
          boolean paid = charge.get("state").equals("paid");
          Database.Session db = database.open();
          settle(db, id, charge.get("state"));
          String answer = paid ? "order=" + id : advice(db, charge.get("code"));
          db.close();
          return new Server.Response(paid ? 201 : 402, answer);
      - replace: |
          /// A trigger queues the confirmation in the same transaction.
        with: |
          /// What somebody can do whose card was declined.
          private static String advice(Database.Session db, String code) throws SQLException {
              return db.one("SELECT sentence FROM advice WHERE code = ?", code).get("sentence");
          }

          /// A trigger queues the confirmation in the same transaction.
  - setting: set timeout of payments to 3500
    ago: 12 days
    by: Jonas
    what: Wait 3.5 seconds for the bank, not 3

signals:
  - id: quiet-error
    decides: true
    when: {log: Expected one row, of: orders, atLeast: 3}
    asks: Are there other errors?
    says: Hundreds of requests waited too long for a database connection. But it began with a different error. "Expected
      one row, but found none" appears twelve times, and twelve is also the number of connections.
  - id: pool
    decides: true
    when: {gauge: db.client.connection.used, of: orders, atLeast: 6}
    asks: How many database connections are in use?
    says: Both servers use six of six connections, but no query is running. The number climbed one step at a time, and never
      came down.
  - id: release
    decides: true
    when: {change: orders 42}
    asks: What changed?
    says: Catalog got a release this morning. Orders got one on Monday evening that looks up advice for declined cards, and
      checkout broke for the first time on Tuesday.
  - id: payments
    misleads: Payments is down.
    asks: Is payments up?
    says: Payments has stopped getting requests.
    but: It has nothing to do, because orders fails before it asks for the money.
  - id: declined
    misleads: It's the banks.
    when: {log: call_your_bank, of: payments}
    asks: Do banks decline more cards?
    says: The bank is as fast as ever, but it declined about one card in ten just before the outage. That's three times the usual
      share, and most have a new reason, "call_your_bank".
    but: A declined card is a normal answer, and doesn't stop other customers from paying.

actions:
  - do: roll back orders
    effect: fixes
    says: The new servers start with all their connections, and release 41 gives them back.
  - do: restart orders
    effect: returns
    says: A restart only buys time. New processes have new connections, but release 42 loses those, too, and the more cards
      are declined, the sooner they're gone.
  - do: set connections of orders to 12
    effect: returns
    says: Checkout works at once, until the larger pool is empty, too.
  - do: roll back catalog
    effect: nothing
    says: Tea is in the old order again, and nobody can buy it.

cause:
  where: orders
  what: connection-leak
  since: orders 42
  says: If a bank declines a card for a reason that isn't in the table "advice", a query finds nothing and throws. The line
    that closes the connection comes after it. American banks use such a reason, so it begins when New York wakes up.

followUps:
  - asks: Why did a restart help, and why only until the next day?
    touches:
      - New processes have new connections.
      - It takes customers with American cards, and they wake up in our afternoon.
  - asks: You could have raised the pool to 100. When is that a good idea?
    touches:
      - It buys time to look for the cause.
      - You can predict when it runs out again, because each error costs one connection.
  - asks: How would you have noticed it on Monday?
    touches:
      - Alert on connections that are in use without a query.
      - After each release, look for errors that are new, not only for more errors.
  - asks: How do you make sure that nobody can forget to give a connection back?
    touches:
      - Use try-with-resources, or a method that takes the work as a lambda.
      - Use a pool that reports connections that were taken long ago.

postmortem:
  prevent: Only `with(…)` may take connections, so nobody can forget to give one back.
  notice: Alert when a pool has been full for ten seconds.
  limit: Close connections that nobody has used for 30 seconds, and log who took them.
