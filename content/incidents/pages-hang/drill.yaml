name: Every page hangs
difficulty: medium
minutes: 20
topics: [incidents, resilience]
question: No page of the catalog loads, and yet the server and the database are idle. What do you do?

clock: 16:20
handover: |
  It's a busy afternoon, but nothing unusual. We had a few small releases lately, and all have run without a single
  error. Tomas

alert: {of: browse, bad: 60%, for: 10s}

world:
  - {at: 0s, browse: 10/s}
  - {at: 10s, what: The partner for suggestions gets very slow, partner: 30000ms}

changes:
  - release: mailer 6
    ago: 1 hour
    by: Tomas
    what: Send confirmations in larger batches
    file: Mailer.java
    edits:
      - replace: |
          String sql = "SELECT * FROM outbox WHERE state = 'waiting' ORDER BY id LIMIT 100";
        with: |
          String sql = "SELECT * FROM outbox WHERE state = 'waiting' ORDER BY id LIMIT 200";
  - release: catalog 17
    ago: 4 days
    by: Tomas
    what: Fetch suggestions with GET, so that the partner can cache them
    file: Suggestions.java
    edits:
      - replace: |
          return partner.post("/suggestions", Map.of("account", account));
        with: |
          var address = partner.address("/suggestions?account=" + account, settings.number("timeout"));
          try (var _ = telemetry.begin("call partner");
                  var answer = address.openStream()) {
              return Form.decode(new String(answer.readAllBytes()));
          }

signals:
  - id: threads
    decides: true
    when:
      - {threads: Suggestions.ask, of: catalog, atLeast: 12}
      - {trace: catalog call partner, slowerThan: 5000ms}
    asks: What are the threads doing?
    says: All 24 threads are in Suggestions.ask, reading from a socket. Each call to the partner takes 30 seconds.
  - id: release
    decides: true
    when: {change: catalog 17}
    asks: What changed?
    says: The mailer got a release an hour ago. Four days ago, catalog began to call the partner with openStream, and no longer
      through our own client. The setting still says 300 ms.
  - id: busy
    misleads: It needs more threads.
    when: {gauge: http.server.active_requests, of: catalog, atLeast: 24}
    asks: How busy is the server?
    says: The log says "All threads are busy, and the queue is full". The CPU is nearly idle.
    but: The threads aren't working. They're waiting, and more of them would wait, too.
  - id: who
    asks: Which pages are affected?
    says: At first, only pages of customers who are signed in. About ten seconds later, all of them. Checkout works.

actions:
  - do: roll back catalog
    effect: fixes
    says: Release 16 gives up on the partner after 300 ms, and shows the page without suggestions.
  - do: switch off suggestions
    effect: helps
    says: No more threads get stuck. Pages come back when the first stuck call ends, which can take 20 seconds.
  - do: set threads of catalog to 64
    effect: returns
    says: Pages without suggestions load until the new threads are stuck, too.
  - do: set timeout of catalog to 100
    effect: nothing
    says: The new code never passes this timeout to the connection.

cause:
  where: catalog
  what: no-timeout
  since: [catalog 17, other-company]
  says: Release 17 calls the partner with openStream, which waits forever by default. When the partner got slow, three pages a second
    each kept a thread for 30 seconds. Soon no thread was left for pages that don't need the partner.

followUps:
  - asks: How many threads would it have taken?
    touches:
      - By Little's law, 3 calls a second times 30 seconds is 90 threads.
      - Without a timeout, no number is enough.
  - asks: How do you keep one dependency from taking all threads?
    touches:
      - Use a bulkhead, which is a small limit on concurrent calls to it.
      - Use a circuit breaker, and show the page without suggestions.
  - asks: How do you choose a timeout?
    touches:
      - Start from the dependency's usual 99th percentile.
      - It has to fit into what your own caller will wait.

postmortem:
  prevent: Allow outgoing calls only through the client that sets timeouts, and test with a partner that never answers.
  notice: Alert when most threads of a server have been busy for ten seconds.
  limit: Allow at most four concurrent calls to the partner.
