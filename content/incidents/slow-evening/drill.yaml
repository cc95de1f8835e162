name: A slow Tuesday evening
difficulty: easy
minutes: 10
topics: [incidents, observability]
question: Pages are slow, and the database is at its limit. It's an ordinary Tuesday evening. What do you do?

clock: 21:40
handover: |
  A food magazine mentioned us today, so we may get a few more visitors than usual. Ines released catalog this afternoon.
  Good night! Jonas

alert: {of: browse, bad: 50%, for: 10s}

setup:
  - |
    run INSERT INTO reviews (product, stars, text)
    WITH RECURSIVE n(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n WHERE i < 34999)
    SELECT i * 31 % 240 + 1, 3 + i % 3, 'Arrived on time.' FROM n
world:
  - {at: 0s, browse: 3/s, buy: 2/s}
  - {at: 10s, what: A crawler finds the search, crawler: 14/s}

changes:
  - release: mailer 6
    by: Tomas
    what: Send confirmations in larger batches
    file: Mailer.java
    edits:
      - replace: |
          String sql = "SELECT * FROM outbox WHERE state = 'waiting' ORDER BY id LIMIT 100";
        with: |
          String sql = "SELECT * FROM outbox WHERE state = 'waiting' ORDER BY id LIMIT 200";
  - release: catalog 17
    ago: 5 hours
    by: Ines
    what: Round ratings to one decimal
    file: Catalog.java
    edits:
      - replace: |
          return db.one("SELECT avg(stars) AS stars FROM reviews WHERE product = ?", tea);
        with: |
          return db.one("SELECT round(avg(stars), 1) AS stars FROM reviews WHERE product = ?", tea);

signals:
  - id: client
    decides: true
    when: {client: 203.0.113.77, atLeast: 40}
    asks: Who sends these requests?
    says: One address, 203.0.113.77, sends 70% of all requests. It does nothing but search, 14 times a second.
  - id: searches
    when: {requests: GET /search, atLeast: 8}
    asks: Is there more traffic?
    says: Category pages and checkouts come at the usual rate. Searches went from almost none to 14 a second, and each one reads all reviews.
  - id: database
    misleads: We've outgrown our servers.
    when: {gauge: db.busy.percent, atLeast: 90}
    asks: How busy is the database?
    says: The database is at 100%, and catalog has run out of connections and threads.
    but: Sales haven't grown at all. And more servers would share the same database.
  - id: release
    misleads: It's this afternoon's release.
    when: {change: catalog 17}
    asks: What changed?
    says: Catalog 17 went out five hours ago. It rounds the ratings.
    but: Pages were fast for five hours after it.

actions:
  - do: limit 203.0.113.77
    effect: fixes
    says: The load balancer turns most of its requests away, and pages are fast within seconds.
  - do: add a server to catalog
    effect: nothing
    says: Two servers now wait for the same database.
  - do: switch off ratings
    effect: nothing
    says: Ratings are cheap. The searches still take all of the database's time.

cause:
  where: client
  what: heavy-client
  since: traffic
  says: A crawler searches 14 times a second, and each search reads all 36,000 reviews. That's more than the database can do, so
    customers' pages wait behind the crawler for connections and threads.

followUps:
  - asks: Tomorrow, it comes from a thousand addresses. What do you do?
    touches:
      - Limit the expensive route as a whole, or by account or token.
      - Give search a small pool of its own, so that it can't starve the other pages.
  - asks: How would you build the rate limiter?
    touches:
      - Keep a token bucket for each client, at the edge.
      - Answer with 429 and Retry-After.
      - Remember that many people can share one address.
  - asks: Why could 14 requests a second take the shop down?
    touches:
      - Cost matters more than count, and a LIKE with a leading wildcard reads the whole table.
      - Use a full-text index, and cache frequent searches.

postmortem:
  prevent: Give every client a rate limit by default, and give search an index.
  notice: Alert when one client sends more than a fifth of all requests.
  limit: Let searches use at most two connections.
