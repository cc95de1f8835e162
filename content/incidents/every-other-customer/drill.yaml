name: Every other customer
difficulty: easy
minutes: 10
topics: [incidents, observability]
question: Half of all checkouts fail. If people try again, it often works. What do you do?

clock: 11:00
handover: |
  Mara released orders this morning, and it looks fine. Ines is finishing some security chores today, and says that we won't
  notice. Jonas

alert: {of: buy, bad: 30%, for: 15s}

setup: [set key of orders to 6, set oldest-key of payments to 6]
world:
  - {at: 0s, buy: 6/s}
  - {at: 12s, by: Ines, what: "Retire API key 6, which was pasted into a public ticket", do: set oldest-key of payments to 7}

changes:
  - release: orders 42
    ago: 2 hours
    by: Mara
    what: Suggest another card when one is declined
    file: Orders.java
    edits:
      - replace: |
          : new Server.Response(402, "Your bank declined the card.");
        with: |
          : new Server.Response(402, "Your bank declined the card. Try another one.");
  - setting: set key of orders-1 to 7
    ago: 1 day
    by: Ines
    what: Roll out API key 7

signals:
  - id: one-server
    decides: true
    when:
      - {requests: orders-2 failed, of: orders, atLeast: 30}
      - {log: API key is no longer valid, of: orders, atLeast: 3}
    asks: Do the errors come from one server?
    says: Every error comes from orders-2. Payments answers it with 401, "This API key is no longer valid".
  - id: settings
    decides: true
    when: {settings: key=6, of: orders-2}
    asks: How do the two servers differ?
    says: They run the same release. Orders-1 has key 7, and orders-2 still has key 6.
  - id: rotation
    when: {change: set oldest-key of payments}
    asks: What changed?
    says: Ines rolled out key 7 yesterday. Just before the errors began, she retired key 6, because it had leaked.
  - id: release
    misleads: It's this morning's release.
    when: {change: orders 42}
    asks: Were there any deployments?
    says: Orders 42 went out two hours ago. It changes the message for declined cards.
    but: Both servers run it, and one of them is fine.

actions:
  - do: set key of orders to 7
    like: set key of orders(-2)? to 7
    effect: fixes
    says: Both servers now send the key that payments accepts.
  - do: take out orders-2
    effect: helps
    says: Everybody can pay at once. Orders-1 is on its own until orders-2 has the right key.
  - do: set oldest-key of payments to 6
    effect: helps
    damage: Payments accepts a key again that anybody could have read.
    says: Checkout works, but Ines retired that key for a reason.
  - do: roll back orders
    effect: hurts
    says: While orders-1 restarts, everybody goes to orders-2, and nobody can pay. Afterward, it's half of them again.
  - do: restart orders
    effect: hurts
    says: While orders-1 restarts, nobody can pay. Orders-2 comes back with the same old key.

cause:
  where: orders
  what: configuration-drift
  since: [set oldest-key of payments to 7, set key of orders-1 to 7]
  says: Yesterday's new API key reached only orders-1. Nobody noticed, because payments accepted both keys. When Ines retired the old
    one, every checkout on orders-2 began to fail.

followUps:
  - asks: Almost exactly half of the requests failed. What does such a number tell you?
    touches:
      - A share of one in n suggests one of n servers, zones or shards.
      - Group the errors by server before you read any of them.
  - asks: How do you rotate a key without an outage?
    touches:
      - Accept both keys, move all callers, and then retire the old one.
      - Before the last step, check that nobody has used the old key for a while.
  - asks: Why didn't the load balancer take the server out?
    touches:
      - The process was up, and a health check doesn't place an order.
      - Outlier detection removes a server that fails much more often than the others.

postmortem:
  prevent: Retire a key only when payments reports that nobody uses it.
  notice: Report servers of one service whose settings differ.
  limit: Let the load balancer remove a server that fails far more often than its neighbor.
