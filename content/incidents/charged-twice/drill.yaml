name: Charged twice
difficulty: hard
minutes: 25
topics: [incidents, debugging]
question: Every dashboard is green, but customers tell support that we charged them twice. What do you do?

clock: 13:15
handover: |
  There were no errors all morning. Yesterday, one customer claimed that we had charged her twice. We have only one order from
  her, so support told her to ask her bank. Mara

alert: {of: statement, bad: 6%, for: 20s}

world:
  - {at: 0s, buy: 6/s}
  - {at: 10s, what: Some of the bank's answers get slow, slow-bank: 15%}

changes:
  - release: catalog 17
    ago: 3 hours
    by: Ines
    what: Show cheaper tea first
    file: Catalog.java
    edits:
      - replace: |
          var teas = db.run("SELECT * FROM products WHERE category = ?", category);
        with: |
          var teas = db.run("SELECT * FROM products WHERE category = ? ORDER BY cents", category);
  - release: payments 9
    ago: 2 days
    by: Jonas
    what: Stop showing our order numbers on bank statements
    file: Payments.java
    edits:
      - replace: |
          // The bank charges once for each reference, however often we ask.
          String reference = "order-" + order;
        with: |
          // Competitors could tell from the order numbers how much we sell.
          String reference = java.util.UUID.randomUUID().toString();
  - setting: set retries of orders to 2
    ago: 3 months
    by: Mara
    what: Try again when payments doesn't answer
  - setting: set timeout of orders to 800
    ago: 3 months
    by: Mara
    what: Keep checkout quick

signals:
  - id: two-charges
    decides: true
    when:
      - {trace: payments POST /charges, atLeast: 2}
      - {sql: "|", of: having, atLeast: 2, query: "SELECT order_id, count(*) FROM charges GROUP BY order_id HAVING count(*) > 1"}
    asks: Can I see a trace of such an order?
    says: One order has two calls to payments. The first timed out after 800 ms, but payments went on and finished it. The table of
      charges has two rows for this order, with different references.
  - id: release
    decides: true
    when: {change: payments 9}
    asks: What changed?
    says: Since two days ago, payments sends the bank a random reference with each request. It used to send the order number.
  - id: retries
    when: {log: Calling payments again, of: orders}
    asks: What do the logs say?
    says: There are only warnings. About one call in seven to the bank takes over a second, and orders then calls payments again. It has
      retried like that for months.
  - id: green
    misleads: Everything is green, so it's their bank.
    asks: What's the error rate?
    says: Checkouts succeed, and each customer has exactly one order.
    but: A second charge is a successful request, too. No error rate can show it.

actions:
  - do: roll back payments
    effect: fixes
    says: A repeated call has the same reference again, so the bank charges once. The earlier duplicates still need refunds.
  - do: set timeout of orders to 3000
    effect: helps
    says: Orders now waits for the slow answers, so it doesn't retry. Any call that takes even longer still charges twice.
  - do: set retries of orders to 0
    like: set retries of orders to 0
    effect: helps
    says: Nobody is charged twice. But those customers now see an error, although the bank has accepted their charge.
  - do: restart payments
    effect: nothing
    says: The new process makes up new references, too.

cause:
  where: [payments, orders]
  what: not-idempotent
  since: payments 9
  says: The reference was our idempotency key, and release 9 made it random. When the bank is slow, orders gives up and asks again.
    The first charge goes through anyway, and the bank takes the second one for a new purchase.

followUps:
  - asks: It has stopped. What do you owe the customers?
    touches:
      - Find every order with more than one charge, back to the release.
      - Refund them without waiting for a complaint, and tell them.
      - Make the refund idempotent, too.
  - asks: How would you hide the order number, and keep the protection?
    touches:
      - Create one random key for each order, and store it before the first attempt.
      - Or derive it from the order with a keyed hash.
  - asks: How do you monitor a failure that produces no errors?
    touches:
      - Check invariants, such as one charge for each order.
      - Reconcile with the bank's records every day.

postmortem:
  prevent: Test that the same request twice makes one charge, and allow only one charge for each order in the database.
  notice: Alert on any order with two charges.
  limit: Reconcile with the bank daily, and refund duplicates automatically.
