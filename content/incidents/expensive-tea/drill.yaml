name: Expensive tea only
difficulty: easy
minutes: 15
topics: [incidents, debugging]
question: About a third of our checkouts fail, and it's always the customers who spend the most. What do you do?

clock: 10:00
handover: |
  The newsletter with our gift boxes goes out at ten. Jonas did some work on payments this morning to get ready for it, and
  he's at the dentist now. Mara

alert: {of: buy, bad: 20%, for: 15s}

world:
  - {at: 0s, buy: 6/s}
  - {at: 10s, what: The newsletter goes out, gifts: 35%}

changes:
  - release: payments 9
    ago: 20 minutes
    by: Jonas
    what: Record the amount of each charge in its trace
    file: Payments.java
    edits:
      - replace: |
          int cents = request.number("cents");
        with: |
          int cents = request.number("cents");
          telemetry.note("charge.cents", cents);
  - setting: set timeout of payments to 300
    ago: 50 minutes
    by: Jonas
    what: Give the bank more time, up to five minutes
  - release: catalog 17
    ago: 2 days
    by: Ines
    what: Round ratings to one decimal
    file: Catalog.java
    edits:
      - replace: |
          return db.one("SELECT avg(stars) AS stars FROM reviews WHERE product = ?", tea);
        with: |
          return db.one("SELECT round(avg(stars), 1) AS stars FROM reviews WHERE product = ?", tea);

signals:
  - id: cut-off
    decides: true
    when: {trace: payments call bank SocketTimeoutException}
    asks: Can I see a trace?
    says: The call from payments to the bank ends with a timeout, always after about 300 ms. The calls that work take about 60 ms.
  - id: setting
    decides: true
    when:
      - {change: set timeout of payments}
      - {settings: timeout=300;, of: payments}
    asks: Did anybody change a setting?
    says: Fifty minutes ago, Jonas changed the timeout of payments from 3000 to 300. His note says "up to five minutes". Half an hour
      later, he released payments 9.
  - id: amounts
    asks: What do the failing orders have in common?
    says: Every failing order is a gift box, and costs more than 100 euros.
  - id: bank
    misleads: The bank is down.
    when: {log: Read timed out, of: payments}
    asks: What do the logs say?
    says: Payments logs "The call to bank failed, Read timed out" about twice a second.
    but: The bank checks large amounts for 600 ms more, as it always has. We hang up first.
  - id: release
    misleads: It's the release of payments.
    when: {change: payments 9}
    asks: Were there any deployments?
    says: Payments 9 went out 20 minutes ago. It adds the amount to each trace.
    but: It doesn't touch the call to the bank.

actions:
  - do: set timeout of payments to 3000
    like: set timeout of payments to ([7-9]\d\d|\d{4,})
    effect: fixes
    says: Gift boxes go through, after about 700 ms.
  - do: roll back payments
    effect: nothing
    says: A rollback replaces the code, and keeps the settings.
  - do: set retries of payments to 2
    effect: nothing
    says: Each attempt is cut off after 300 ms, just like the first.

cause:
  where: payments
  what: short-timeout
  since: set timeout of payments to 300
  says: Jonas meant 300 seconds, but the setting is in milliseconds. Most charges take 60 ms, so nothing happened at first. The bank
    needs about 660 ms for large amounts, and the newsletter brought many of those.

followUps:
  - asks: We hung up on the bank. Were these customers charged?
    touches:
      - A timeout doesn't tell you. The bank may have finished the charge.
      - Compare our orders with the bank's records, and refund or complete them.
  - asks: How do you prevent mistakes with units?
    touches:
      - Put the unit into the name or the value, such as 300s.
      - Review settings like code, and roll them out gradually.
  - asks: Would five minutes have been a good timeout?
    touches:
      - No, because a slow bank would then hold every thread.
      - Orders gives up after four seconds anyway.

postmortem:
  prevent: Durations in settings need a unit, and a second person reviews each change.
  notice: Alert on timeouts for each dependency, and mark changes of settings on the charts.
  limit: Apply a new setting to a small share of requests first.
