name: The sale that wasn't
difficulty: hard
minutes: 25
topics: [incidents, deployment]
question: Our sale has just begun, and customers say that they paid the full price. What do you do?

clock: 08:00
handover: |
  Lena starts the autumn sale at eight. Mara released orders yesterday, and it has run without a single error. Jonas has
  another release ready, but we didn't want to deploy it right before the sale. Tomas

alert: {of: statement, bad: 15%, for: 15s}

world:
  - {at: 0s, buy: 5/s}
  - {at: 10s, by: Lena, what: Start the autumn sale, do: run UPDATE products SET discount = 20 WHERE id % 3 = 0}

changes:
  - release: orders 43
    by: Jonas
    what: Round prices the way the catalog does
    file: Orders.java
    edits:
      - replace: |
          total += cents - discount / 100 * cents;
        with: |
          total += Math.ceilDiv(cents * (100 - discount), 100);
  - release: orders 42
    ago: 1 day
    by: Mara
    what: Tidy up amounts, and avoid an overflow with very large ones
    file: Orders.java
    migration: ALTER TABLE orders RENAME COLUMN total TO cents
    edits:
      - replace: |
          total += cents - cents * discount / 100;
        with: |
          total += cents - discount / 100 * cents;
      - replace: |
          String sql = "INSERT INTO orders (basket, total) VALUES (?, ?) RETURNING id";
        with: |
          String sql = "INSERT INTO orders (basket, cents) VALUES (?, ?) RETURNING id";
  - release: catalog 17
    ago: 4 days
    by: Ines
    what: Round ratings to one decimal
    file: Catalog.java
    edits:
      - replace: |
          return db.one("SELECT avg(stars) AS stars FROM reviews WHERE product = ?", tea);
        with: |
          return db.one("SELECT round(avg(stars), 1) AS stars FROM reviews WHERE product = ?", tea);

signals:
  - id: release
    decides: true
    when: {change: orders 42}
    asks: What changed?
    says: Yesterday's release of orders computes the discount as "discount / 100 * cents", all in integers. It also came with a migration.
  - id: schema
    decides: true
    when: {sql: RENAME COLUMN, of: schema_history, query: SELECT * FROM schema_history}
    asks: Is it safe to roll back?
    says: The migration renamed the column "total" of orders to "cents". Release 41 still writes to "total".
  - id: complaints
    decides: true
    when: {log: on the page, of: support}
    asks: What do customers say?
    says: There are no errors. About a third of the customers bought a tea that's 20% off, and all of them paid the full price.
  - id: waiting
    when: {change: orders 43}
    asks: Is there a fix?
    says: Release 43 is built and tested. It replaces that line with one that multiplies first.
  - id: sale
    misleads: Lena entered the discounts wrong.
    when: {change: Start the autumn sale}
    asks: Are the discounts right in the database?
    says: It began the moment that Lena set the discount of 80 teas to 20.
    but: The data is right, and the catalog shows it. Checkout just never had a discount to compute before.

actions:
  - do: deploy orders
    effect: fixes
    says: Release 43 computes the discount correctly, and it knows the new column.
  - do: switch off sale
    effect: helps
    says: The pages show full prices again, so everybody pays what they saw. That buys time, at the cost of the sale.
  - do: roll back orders
    effect: hurts
    says: Release 41 writes to a column that no longer exists. Now nobody can pay at all.
  - do: roll back catalog
    effect: hurts
    says: The catalog is gone for a few seconds, and checkout still charges the full price.

cause:
  where: orders
  what: wrong-calculation
  since: orders 42
  says: Release 42 divides before it multiplies, and 20 / 100 is 0 in integers. So every discount is zero at checkout. The same release
    renamed a column, which rules out a plain rollback.

followUps:
  - asks: How do you rename a column so that you can always roll back?
    touches:
      - Expand, then contract. Add the new column, write both, backfill, and switch reads.
      - Drop the old one only when no release that you might return to needs it.
  - asks: When do you roll forward instead of back?
    touches:
      - When the old code can't handle today's schema or data.
      - Stop the harm with a switch first, so that you don't write the fix in a panic.
  - asks: What's left to do after the fix?
    touches:
      - Find the orders that were overcharged, refund the difference, and tell those customers.
      - Add a test with a discount.

postmortem:
  prevent: Compute prices in one place, and test the previous release against each new schema.
  notice: Send the price that the customer saw with each order, and alert when ours differs.
  limit: Never charge more than that price, and ship migrations apart from other changes.
