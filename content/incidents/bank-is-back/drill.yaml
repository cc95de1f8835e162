name: The bank is back, but we aren't
difficulty: hard
minutes: 25
topics: [incidents, resilience]
question: The bank had a hiccup of a few seconds. It says that it's fine again, but nobody can pay. What do you do?

clock: 12:00
handover: |
  The bank has announced a short maintenance at noon, a few seconds at most. It's been slower than it used to be all week,
  but checkout has coped, even in the lunch rush. I'm off to lunch myself. Jonas

alert: {of: buy, bad: 60%, for: 10s}

setup: [set threads of payments to 5, set timeout of orders to 1200]
world:
  - {at: 0s, buy: 2/s, bank: 450ms} # too few for a storm, however slowly the servers warm up
  - {at: 12s, what: The bank's maintenance and the lunch rush begin, buy: 6/s, bank: 2800ms}
  - {at: 18s, what: The bank is back to normal, bank: 450ms}

changes:
  - release: payments 9
    ago: 2 hours
    by: Jonas
    what: Record the amount of each charge in its trace
    file: Payments.java
    edits:
      - replace: |
          int cents = request.number("cents");
        with: |
          int cents = request.number("cents");
          telemetry.note("charge.cents", cents);
  - setting: set retries of orders to 3
    ago: 9 days
    by: Mara
    what: Make checkout more reliable when a call to payments fails

signals:
  - id: amplification
    decides: true
    when:
      - {requests: POST /charges, of: payments, atLeast: 15}
      - {trace: orders call payments, atLeast: 4}
      - {log: Calling payments again, of: orders, atLeast: 30}
    asks: How many requests does payments get?
    says: Customers place 6 orders a second, as on every lunch break, but payments gets about 24 requests. Each order calls it four times, without
      a pause.
  - id: setting
    decides: true
    when: {change: set retries of orders}
    asks: What changed?
    says: Payments got a small release for tracing today. Nine days ago, orders began to retry three times. Its timeout is 1.2 seconds.
  - id: queue
    misleads: Payments is too small.
    when: {gauge: http.server.queued_requests, of: payments, atLeast: 30}
    asks: How busy is payments?
    says: Its five threads finish about 11 charges a second, and its queue is full. A request waits there for about four seconds.
    but: Eleven a second is plenty for six orders. It's working on requests whose callers gave up long ago.
  - id: bank
    misleads: The bank is still slow.
    asks: Is the bank slow?
    says: The bank took nearly 3 seconds for a moment. Since then, it has answered in 450 ms, as before.
    but: The bank only set it off. It recovered after six seconds.

actions:
  - do: set retries of orders to 0
    like: set retries of orders to 0
    effect: fixes
    says: Payments gets six requests a second again, and works off its queue in about 15 seconds.
  - do: set threads of payments to 24
    effect: helps
    says: Payments now outruns the retries. But they're still there, and the next slow minute multiplies the load again.
  - do: restart payments
    effect: nothing
    says: All the calls that waited for it arrive at once, time out, and are repeated. The queue is full again within seconds.
  - do: add a server to orders
    effect: nothing
    says: Orders wasn't the bottleneck. Now three servers send retries.

cause:
  where: orders
  what: retry-storm
  since: [set retries of orders to 3, other-company]
  says: The hiccup filled the queue of payments. From then on, every call waited longer than its timeout, so orders sent it three
    more times. That's 24 requests a second for a service that handles 11, which keeps the queue full without the bank's help.

followUps:
  - asks: The trigger was gone after six seconds. Why didn't the system recover?
    touches:
      - The retries keep up the overload that causes them, which is called a metastable failure.
      - It ends only when the load falls below the capacity.
  - asks: How would you retry safely?
    touches:
      - Use exponential backoff with jitter.
      - Set a retry budget, such as 10% more requests, or use a circuit breaker.
      - Retry in one layer only, and only what's idempotent.
  - asks: What could payments do to protect itself?
    touches:
      - Drop requests whose deadline has passed.
      - Keep the queue shorter than the callers' timeout.

postmortem:
  prevent: Give retries a budget and backoff with jitter.
  notice: Chart the calls to payments per order, and alert above 1.5.
  limit: Pass deadlines along, so that payments skips requests that nobody waits for.
