name: The shop is down
difficulty: medium
minutes: 10
topics: [incidents, observability]
question: The pager says that the shop is down, and that every check fails. What do you do?

clock: 07:30
handover: |
  Catalog got a release last night, and I didn't have time to watch it. Lena from marketing is in early to get the shop ready
  for Christmas. If anything looks odd, a restart usually does it. Tomas

alert: {of: check, bad: 90%, for: 10s}

world:
  - {at: 0s, browse: 5/s}
  - {at: 12s, by: Lena, what: Set up the Christmas page, do: run UPDATE products SET category = 21 WHERE category = 20}

changes:
  - release: catalog 17
    ago: 9 hours
    by: Ines
    what: Show cheaper tea first
    file: Catalog.java
    edits:
      - replace: |
          var teas = db.run("SELECT * FROM products WHERE category = ?", category);
        with: |
          var teas = db.run("SELECT * FROM products WHERE category = ? ORDER BY cents", category);
  - release: payments 9
    ago: 3 days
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
  - id: only-the-monitor
    decides: true
    when:
      - {client: monitor failed, atLeast: 30}
      - {log: status 404, of: monitor, atLeast: 3}
    asks: What does the monitor check?
    says: The monitor loads /categories/20 once a second, and gets a 404. Nobody else asks for that page.
  - id: moved
    decides: true
    when: {change: Set up the Christmas page}
    asks: What changed?
    says: Just before the alert, Lena moved the gift boxes from category 20 to 21. Catalog's last release was nine hours ago.
  - id: customers
    asks: Are customers affected?
    says: Pages load, and orders come in at the usual rate. No customer's request has failed.
  - id: release
    misleads: It's last night's release.
    when: {change: catalog 17}
    asks: Were there any deployments?
    says: Catalog 17 went out nine hours ago. It sorts the teas by price.
    but: The checks passed for nine hours after it.

actions:
  - do: point the monitor at /categories/21
    like: point the monitor at /(categories/([1-9]|1\d|21)|search)
    effect: fixes
    says: The checks pass again, and no customer ever noticed anything.
  - do: restart catalog
    effect: hurts
    says: The only catalog server is gone for a few seconds. Now customers really get errors, and the check still fails.
  - do: roll back catalog
    effect: hurts
    says: That restarts the only catalog server, so customers get errors for a few seconds. The page is still gone.
  - do: add a server to catalog
    effect: nothing
    says: The new server doesn't have that page either.

cause:
  where: monitor
  what: false-alarm
  since: Set up the Christmas page
  says: The monitor checks one category page, and marketing moved its products to another. Customers follow the new link, so they were
    fine all along.

followUps:
  - asks: What's the first thing that you check when you get paged?
    touches:
      - Check whether users are affected, and how many.
      - Confirm it with a second source before you change anything.
  - asks: What should page a person?
    touches:
      - Symptoms that users feel, such as the share of real requests that fail.
      - Probes still help when there's no traffic, or when requests don't reach us.
  - asks: Why not just mute this alert?
    touches:
      - Then nothing watches the shop from outside.
      - False alarms teach people to ignore the pager, so fix the check.

postmortem:
  prevent: Let the monitor follow links as a customer does, and redirect pages that move.
  notice: Put the failing address, its status, and the customers' error rate into the alert.
  limit: Start the runbook with "Are customers affected?", before any restart.
