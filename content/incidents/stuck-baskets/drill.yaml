name: Some baskets never come back
difficulty: medium
minutes: 20
topics: [incidents, debugging]
question: First a few checkouts hung, and now nearly all of them do. The servers are idle. What do you do?

clock: 18:00
handover: |
  At six, our two rarest teas go on sale, and collectors will want both. The warehouse says that it's ready, though its API
  has never been quick. Mara

alert: {of: buy, bad: 60%, for: 10s}

world:
  - {at: 0s, buy: 8/s}
  - {at: 8s, what: The two rare teas go on sale, pairs: 36%}

changes:
  - release: catalog 17
    ago: 3 hours
    by: Ines
    what: Round ratings to one decimal
    file: Catalog.java
    edits:
      - replace: |
          return db.one("SELECT avg(stars) AS stars FROM reviews WHERE product = ?", tea);
        with: |
          return db.one("SELECT round(avg(stars), 1) AS stars FROM reviews WHERE product = ?", tea);
  - release: orders 42
    ago: 8 days
    by: Jonas
    what: Reserve a customer's first choice first
    file: Stock.java
    edits:
      - replace: |
          var teas = basket.stream().filter(rare::containsKey).sorted().toList();
        with: |
          // People put their favorite into the basket first.
          var teas = basket.stream().filter(rare::containsKey).distinct().toList();

signals:
  - id: deadlock
    decides: true
    when: {threads: Java-level deadlock, of: orders}
    asks: What are the threads doing?
    says: All threads wait for a lock in Stock.reserve. The dump ends with "Found one Java-level deadlock". Two threads each hold
      the lock that the other one wants.
  - id: release
    decides: true
    when: {change: orders 42}
    asks: What changed?
    says: Catalog got a release today. Eight days ago, orders began to reserve teas in the order of the basket, and no longer by id.
  - id: threads
    misleads: It needs more threads.
    when: {gauge: http.server.active_requests, of: orders, atLeast: 24}
    asks: How busy are the servers?
    says: The number of busy threads climbed steadily to 24 of 24 on both servers. Now the log says "All threads are busy".
    but: None of these threads ever finishes, so any number of them fills up.
  - id: warehouse
    misleads: The warehouse is too slow.
    asks: Is the warehouse slow?
    says: The first baskets that hung had both rare teas. Their traces show at most one call to the warehouse, of 150 ms, and then nothing.
    but: The warehouse answered every call, and now it gets none.

actions:
  - do: roll back orders
    effect: fixes
    says: The restart frees the stuck threads, and release 41 always takes the locks in the same order.
  - do: restart orders
    effect: returns
    says: The locks are free again, until two collectors pick the teas in opposite orders.
  - do: set threads of orders to 64
    effect: returns
    says: Ordinary baskets work until the new threads run out, too, because every collector still costs one.
  - do: roll back catalog
    effect: nothing
    says: Ratings have more decimals again, and checkout still hangs.

cause:
  where: orders
  what: deadlock
  since: orders 42
  says: Release 42 locks rare teas in the order of the basket. One customer holds tea 1 and waits for tea 2, while another holds 2 and
    waits for 1. Every later collector waits behind them, until no thread is left for anybody.

followUps:
  - asks: What does it take for a deadlock, and which condition is the easiest to remove?
    touches:
      - It takes exclusive locks, holding one while waiting, no preemption, and a cycle.
      - A fixed order of locks rules out the cycle.
  - asks: What else is wrong with these locks?
    touches:
      - They're held during a network call.
      - They exist in each process, so they don't protect against the other server.
  - asks: What should you do before you restart a stuck server?
    touches:
      - Take a thread dump, because the restart destroys the evidence.
      - Or take one server out, and keep it for later.

postmortem:
  prevent: Take several locks through one method that sorts them, and test it with opposite baskets.
  notice: Let each server check for deadlocked threads, and report them.
  limit: Wait for a lock for at most a second, so that one basket fails and not the server.
