name: Every thirty seconds
difficulty: medium
minutes: 20
topics: [incidents, performance]
question: Our pages are fast, then terrible for several seconds, and then fast again. It keeps repeating. What do you do?

clock: 20:00
handover: |
  The evening rush starts around eight. Yesterday, a few people said that the shop "stutters", but it was fine whenever I
  looked, and the averages are okay. Ines

alert: {of: browse, bad: 40%, for: 5s}
period: 30s

setup:
  - |
    run CREATE TABLE sales AS
    WITH RECURSIVE n(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n WHERE i < 44999)
    SELECT i * i % 240 + 1 AS product FROM n
  - run CREATE INDEX sales_product ON sales (product)
world:
  - {at: 0s, browse: 1/s}
  - {at: 8s, what: The evening rush begins, browse: 10/s}

changes:
  - release: catalog 18
    ago: 2 days
    by: Tomas
    what: Show new prices on all pages at the same moment
    file: PageCache.java
    edits:
      - replace: |
          return now + ThreadLocalRandom.current().nextLong(lifetime / 2, lifetime * 2);
        with: |
          return now - now % lifetime + lifetime;
  - release: catalog 17
    ago: 5 weeks
    by: Ines
    what: Mark our three bestsellers
    file: Catalog.java
    edits:
      - replace: |
          for (var tea : teas) {
        with: |
          var best = db.run("SELECT product FROM sales GROUP BY 1 ORDER BY count(*) DESC LIMIT 3");
          for (var tea : teas) {
              tea.put("bestseller", "" + best.contains(Map.of("product", tea.get("id"))));
  - setting: set cache of catalog to 30
    ago: 6 weeks
    by: Ines
    what: Cache category pages

signals:
  - id: misses
    decides: true
    when:
      - {log: Cache miss, of: catalog, atLeast: 30}
      - {trace: catalog cache miss, slowerThan: 1500ms}
    asks: What's the hit rate of the cache?
    says: Between spikes, there are no cache misses at all. On every full and half minute, all 20 categories miss at once, and many
      of them several times.
  - id: release
    decides: true
    when: {change: catalog 18}
    asks: What changed?
    says: The cache keeps pages for 30 seconds. Two days ago, a release made all pages show new prices at the same moment.
  - id: database
    misleads: The database is too small.
    when: {gauge: db.busy.percent, atLeast: 90}
    asks: How busy is the database?
    says: It's at 100% during a spike, and nearly idle in between. Building one page takes about 300 ms, mostly for the bestsellers.
    but: It has time to spare on average. The work just arrives all at once.
  - id: job
    asks: Is there a cron job?
    says: No job is running, the heap is small, and the traffic is steady.

actions:
  - do: switch on stale-pages
    effect: fixes
    says: Customers get the old page at once, while one thread builds the new ones.
  - do: roll back catalog
    effect: fixes
    says: There's one more spike, because the new server's cache is empty. Then pages expire at different times.
  - do: set connections of catalog to 24
    effect: nothing
    says: Even more copies of the same query run at once, and the database is no faster.
  - do: set cache of catalog to 0
    like: set cache of catalog to 0
    effect: hurts
    says: Now every page view runs the expensive query, and the spike never ends.

cause:
  where: catalog
  what: stampede
  since: catalog 18
  says: Since release 18, all cached pages expire in the same instant. Every request then builds its page itself, even if another one
    is already doing so. That's many seconds of work for the database, twice a minute.

followUps:
  - asks: What are the ways to prevent a stampede?
    touches:
      - Add jitter to the expiry.
      - Let one request load a key while the others wait for it.
      - Serve the stale value while you refresh it.
  - asks: Why did the averages look fine?
    touches:
      - Most requests are very fast, and an average over minutes hides short spikes.
      - Look at high percentiles over short intervals.
  - asks: What happens when this server restarts at the busiest hour?
    touches:
      - An empty cache is the same stampede.
      - Warm it up before it gets traffic, or let traffic in gradually.

postmortem:
  prevent: Load each page only once at a time, and keep the jitter.
  notice: Alert on the 99th percentile, and chart cache misses by the second.
  limit: Serve stale pages by default.
