stages:
- approach: Network errors escape the run, and headers are signed only at publication. Treat those errors as ordinary failed attempts, and sign
    each attempt with the same delivery ID. Common mistakes skip the attempt count or generate new IDs.
  facts:
  - question: Which statuses are retried?
    answer: A 2xx status means delivered. We retry 408, 429, and 5xx. After any other status, the delivery is dead.
    phrasings:
    - Do we retry a 400?
    - What counts as delivered?
  - question: When do we give up?
    answer: A delivery is dead after 12 failed attempts.
    phrasings:
    - How many attempts are there?
    - Do we retry forever?
  - question: How do receivers detect repeats?
    answer: Each delivery has its own `Webhook-Id`, and keeps it for all attempts.
    phrasings:
    - Can the webhook id change?
    - Is the id per event?
  hints:
  - Let the first of two endpoints hang. Then retry a delivery six minutes later.
  - Where does the exception go, and when were the headers computed?
  - Send network errors through the normal retry path, and sign each attempt with the same id.
- approach: For an ordered endpoint, attempt only its oldest pending delivery, and continue in the same run when that finishes. Common mistakes
    are remembering the block for only one run and letting dead deliveries block forever.
  facts:
  - question: Does a dead delivery block the next?
    answer: A delivery goes out in the same run once all earlier ones to its endpoint are delivered or dead.
    phrasings:
    - What if an earlier one never succeeds?
    - When may the next go out?
  - question: Is the order per event type?
    answer: An ordered endpoint gets its events in publication order, across all types.
    phrasings:
    - Can another type overtake?
    - Which order counts?
  - question: Does waiting use up attempts?
    answer: Waiting for an earlier delivery doesn't use up attempts.
    phrasings:
    - Can a delivery die in line?
    - Is being blocked a failure?
  hints:
  - Let the first event fail, publish another, and run a second later.
  - What blocks the second event while the first isn't due?
  - Attempt only an ordered endpoint's oldest pending delivery, and check again after each one finishes.
- approach: Keep a heap by due time, holding only the head of each ordered endpoint's queue, and index lookups. Common mistakes are a first-in,
    first-out retry queue and collecting due work up front, which delays newly released deliveries.
  facts:
  - question: Can I forget old events?
    answer: Publishing the same event id again does nothing, however much later.
    phrasings:
    - How late can an event repeat?
    - What if an id is published again?
  - question: Does an event without subscribers count?
    answer: An event counts as published even if nobody subscribes to it.
    phrasings:
    - What if nobody wants an event?
    - Is an unwanted event still published?
  - question: How large is the backlog?
    answer: Expect 100,000 waiting deliveries, and a call to `run` after every `publish`.
    phrasings:
    - How often is run called?
    - What load should I expect?
  hints:
  - Call `run` when 100,000 deliveries are waiting and none is due.
  - Which delivery is due next? Which ones can't go out anyway?
  - Use a heap by due time, a queue per ordered endpoint, and hash lookups for events and states.
  followUps:
  - question: How would you keep slow receivers from delaying others?
    answer: I'd send concurrently, with short timeouts and a limit per endpoint.
  - question: Can you guarantee exactly-once delivery?
    answer: A lost response looks like a lost request, so retries can repeat it. Receivers have to deduplicate by ID.
