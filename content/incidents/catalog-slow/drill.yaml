name: The catalog page got slow
difficulty: easy
minutes: 15
topics: [incidents, performance]
question: Our category pages were fast an hour ago, and now they take seconds. What do you do?

clock: 09:59
handover: |
  It was a quiet night. Ines has just released catalog 17, which only changes the order of the teas. Around ten, a partner
  begins to send us its reviews. Have a good day! Mara

alert: {of: browse, bad: 40%, for: 10s}

setup: [run DROP INDEX reviews_product]
world:
  - at: 10s
    what: A partner sends its reviews
    job:
      name: import
      times: 13
      sql: |
        INSERT INTO reviews (product, stars, text)
        WITH RECURSIVE n(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n WHERE i < 999)
        SELECT i * 31 % 240 + 1, 3 + i % 3, 'Arrived on time.' FROM n

changes:
  - release: catalog 17
    ago: 3 minutes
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
    what: Record the amount of each charge in its trace
    file: Payments.java
    edits:
      - replace: |
          int cents = request.number("cents");
        with: |
          int cents = request.number("cents");
          telemetry.note("charge.cents", cents);

signals:
  - id: queries
    decides: true
    when: {trace: FROM reviews WHERE product, atLeast: 4, slowerThan: 1000ms}
    asks: Where does the time go?
    says: One page runs 13 queries. The first one finds the teas, and then there's one for the rating of each tea. These 12
      take most of the time, and the rest is waiting for a thread or a connection.
  - id: plan
    decides: true
    when: {plan: SCAN reviews, query: "SELECT avg(stars) AS stars FROM reviews WHERE product = ?"}
    asks: What's the query plan?
    says: The plan says "SCAN reviews", so each of these queries reads the whole table. It had 1,000 rows this morning, and
      it has 14,000 now.
  - id: other-requests
    asks: Is checkout slow, too?
    says: Only the pages of the catalog. Checkout is as fast as before.
  - id: release
    misleads: It's the new release.
    when: {change: catalog 17}
    asks: What changed?
    says: Catalog 17 went out three minutes before your shift. It sorts the teas by price.
    but: It sorts 12 rows, which takes no time. And pages were still fast after it.
  - id: pool
    misleads: The pool is too small.
    when: {gauge: db.client.connection.used, of: catalog, atLeast: 8}
    asks: How busy are the servers?
    says: Catalog uses all eight of its connections, and the database is at 100%.
    but: The connections are busy reading reviews. More of them would share the same database.

actions:
  - do: switch off ratings
    effect: helps
    says: Pages are fast within seconds. They have no stars until there's an index.
  - do: run CREATE INDEX reviews_product ON reviews (product)
    like: run create index .* on\W+reviews\W*\(\W*product\b.*
    effect: fixes
    says: From now on, each query reads only the reviews of its own tea.
  - do: roll back catalog
    effect: nothing
    says: Tea is in the old order again, and the pages are soon as slow as before.
  - do: set connections of catalog to 24
    effect: nothing
    says: More queries run at once, and each of them is slower.

cause:
  where: [catalog, database]
  what: missing-index
  since: [data, job]
  says: A category page asks for the ratings of 12 teas, one after the other. Without an index, each query reads all
    reviews. Nobody noticed while there were 1,000 of them, and then a partner sent 13,000 more.

followUps:
  - asks: You've added the index. What's still wrong with this page?
    touches:
      - It still runs 13 queries, which is the N+1 problem.
      - One query with GROUP BY is enough, or a rating that's stored with each product.
  - asks: Why didn't a test find this?
    touches:
      - Test data is small.
      - A test can look at the plan, or count the rows that a query reads.
  - asks: The table has 500 million rows. How do you add an index while people are shopping?
    touches:
      - Some databases build one in the background, such as PostgreSQL with CREATE INDEX CONCURRENTLY.
      - It takes time and disk space, so try it on a copy first.
  - asks: What would you do if there were no switch for ratings?
    touches:
      - Pause the import, which at least stops it from getting worse.
      - Cache finished pages for a minute.

postmortem:
  prevent: Use one query for all ratings of a page, and add an index for it.
  notice: Report queries that read 100 times more rows than they return.
  limit: Give every expensive part of a page a switch, and run large imports in steps.
