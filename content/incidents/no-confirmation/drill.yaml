name: Paid, and no email
difficulty: medium
minutes: 15
topics: [incidents, debugging]
question: Customers can pay, but nobody gets a confirmation anymore. What do you do?

clock: 09:05
handover: |
  Our mail provider had an outage last week, and we lost some confirmations. Tomas has made sure that it can't happen again. Also,
  the phone team starts taking orders today, with a tool of its own. Ines

alert: {of: confirmation, bad: 60%, for: 10s}

world:
  - {at: 0s, buy: 4/s}
  - at: 10s
    what: The phone team's tool queues a confirmation in its own format
    do: |
      run INSERT INTO outbox (body) VALUES ('{"order": 90417}')

changes:
  - release: orders 42
    ago: 40 minutes
    by: Mara
    what: Suggest another card when one is declined
    file: Orders.java
    edits:
      - replace: |
          : new Server.Response(402, "Your bank declined the card.");
        with: |
          : new Server.Response(402, "Your bank declined the card. Try another one.");
  - release: mailer 6
    ago: 5 days
    by: Tomas
    what: Never lose a confirmation
    file: Mailer.java
    edits:
      - replace: |
          private static final int ATTEMPTS_MAX = 3;
        with: |
          private static final int ATTEMPTS_MAX = Integer.MAX_VALUE;

signals:
  - id: first-message
    decides: true
    when:
      - {queue: '{"order"', atLeast: 10}
      - {log: wasn't sent, of: mailer, atLeast: 10}
    asks: What's at the front of the queue?
    says: The mailer fails on the same message twice a second, with a NumberFormatException. That message is JSON, and all the others look
      like "order=17". None of those has had an attempt.
  - id: release
    decides: true
    when: {change: mailer 6}
    asks: What changed?
    says: Orders got a release this morning. Five days ago, the mailer stopped giving up on messages. It used to set them aside after a
      few attempts.
  - id: length
    misleads: The mailer can't keep up.
    when: {gauge: queue.length, atLeast: 30}
    asks: How long is the queue?
    says: The mailer is running, and the queue grows by about four messages a second.
    but: The mailer is nearly idle. It doesn't send too few messages; it sends none.
  - id: provider
    misleads: The mail provider is down again.
    asks: Is the mail provider down?
    says: We haven't had a successful call to the provider since this began.
    but: We haven't made any. The mailer fails before it calls.

actions:
  - do: roll back mailer
    effect: fixes
    says: Release 5 moves the broken message to the dead letters, and sends all the others.
  - do: set aside the oldest message
    effect: helps
    says: All the other confirmations go out within seconds. The next phone order will block the queue again.
  - do: empty the queue
    effect: helps
    says: New customers get their emails. Everybody who was waiting never will.
  - do: restart mailer
    effect: nothing
    says: It starts with the oldest message, which is the same one.

cause:
  where: mailer
  what: poison-message
  since: [mailer 6, data]
  says: The phone team's tool queued a message that the mailer can't parse. The mailer sends in order, and since release 6 it never
    gives up. So it retries this message forever, and all the others wait behind it.

followUps:
  - asks: Which failures should a consumer retry?
    touches:
      - Retry temporary ones, such as a timeout, with backoff.
      - A message that can't be parsed never will be, so it belongs in a dead-letter queue at once.
  - asks: What happens to the dead letters?
    touches:
      - Somebody gets an alert, fixes the cause, and replays them.
      - Replaying needs a consumer that tolerates duplicates.
  - asks: Do confirmations have to be in order?
    touches:
      - Not across customers, so one message needn't block the others.
      - Where order matters, keep it for each key only.

postmortem:
  prevent: Validate messages when they're queued, and retry only temporary failures.
  notice: Alert on the age of the oldest message.
  limit: Move a message to the dead letters after a few attempts, and page somebody about those.
