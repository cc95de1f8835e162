name: Nothing was deployed
difficulty: medium
minutes: 15
topics: [incidents, production]
question: From one second to the next, no payment succeeds. Nobody has deployed anything for weeks. What do you do?

clock: 15:00
handover: |
  We're in the holiday freeze, so nobody has touched anything for three weeks. Tomas, who set up most of payments, left in the
  summer. This should be the quietest shift of the year. Ines

alert: {of: buy, bad: 60%, for: 10s}

world:
  - {at: 15s, what: Our copy of the bank's certificate expires, certificate: expires}

changes:
  - release: payments 9
    ago: 23 days
    by: Jonas
    what: Record the amount of each charge in its trace
    file: Payments.java
    edits:
      - replace: |
          int cents = request.number("cents");
        with: |
          int cents = request.number("cents");
          telemetry.note("charge.cents", cents);
  - setting: set timeout of payments to 3500
    ago: 2 months
    by: Jonas
    what: Wait 3.5 seconds for the bank, not 3

signals:
  - id: not-after
    decides: true
    when:
      - {log: NotAfter, of: payments}
      - {trace: payments call bank SSLHandshakeException}
    asks: What do the logs of payments say?
    says: Payments logs an SSLHandshakeException, "Validity check failed, NotAfter", followed by the very second at which the errors
      began.
  - id: orders
    misleads: Payments is down.
    when: {log: The call to payments failed, of: orders}
    asks: What do the logs say?
    says: Orders logs "The call to payments failed", with status 503.
    but: Payments is up, and answers at once. Its own log says why it refuses.
  - id: bank
    misleads: The bank is down.
    asks: Is the bank down?
    says: No charge reaches the bank. Its status page is green, and it published a new certificate a month ago.
    but: It's our side that refuses to talk.
  - id: changes
    asks: What changed?
    says: Nothing for 23 days.

actions:
  - do: install the newest certificate
    effect: fixes
    says: Payments trusts the bank again, for another year.
  - do: switch off verification
    effect: helps
    says: Payments work again. But whoever gets between us and the bank can now read every card number.
  - do: restart payments
    effect: nothing
    says: The new process loads the same certificate.
  - do: roll back payments
    effect: nothing
    says: The certificate isn't part of a release.

cause:
  where: payments
  what: expired-certificate
  since: date
  says: Payments trusts only its own copy of the bank's certificate, and that copy expired. The bank renewed its certificate in
    time, but nobody here installed the new one.

followUps:
  - asks: Nothing was deployed. What else can change by itself?
    touches:
      - Dates pass, so certificates, tokens and domains expire.
      - Disks fill up, counters overflow, traffic shifts, and other companies deploy.
  - asks: Your manager wants verification off until Monday. What do you say?
    touches:
      - Without it, encryption doesn't tell you who's at the other end.
      - An outage can be undone, and leaked cards can't. Installing the certificate is just as quick.
  - asks: How do you make sure that this never happens again?
    touches:
      - Renew automatically, and alert weeks ahead on the certificate that's really in use.
      - Send such reminders to a team, not to a person.

postmortem:
  prevent: Fetch and install the bank's new certificate automatically.
  notice: Open a ticket 30 days before any certificate expires, and page at 7.
  limit: Keep a runbook for replacing certificates, and trust the old and the new one side by side.
