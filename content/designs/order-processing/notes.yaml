# What a reader needs to know about this system. Nobody sees these notes during the interview.
context: "Checkout for an online store. Orders, inventory and payments are separate services, and no transaction spans
  their databases. We never oversell, never fill part of an order, and never keep money for an order that we can't fill.
  The response may say “pending”. The card provider accepts idempotency keys, and can authorize, capture and void. A
  launch brings a burst of orders for one item, which can wait. The catalog, cart, shipping and returns are out of scope."
design-api:
  write: places an order with its items, quantities and a way to pay
  read: returns an order's status
  errors: an item is out of stock, or the card is declined
  options: repeat an order safely, such as with an idempotency key or a cart ID
  choice: why the response may come before the decision, why a request carries a key, or why the server sets the price
design-data:
  record: an order's customer, items and status, and another with each item's stock
  key: the order's ID for orders, and the item's ID for stock
  writes: reserves stock atomically and only once per order, or saves a change and its message in one transaction
  lifetime: releases abandoned reservations, or archives old orders
design-dive:
  slow-payments:
    effect: customers who wait for the payment time out, while their stock is reserved and their card may still be charged
    fix: Saving the order and finishing it in the background works, and so does waiting briefly and then responding
      “pending”. Retries need the same idempotency key. Releasing the stock on a timeout is only safe if the payment is
      voided, too. Failing fast loses the orders.
  launch:
    effect: ordinary orders wait behind the launch, whose orders all compete for one item's stock
    fix: A separate queue and workers, a lower priority, or a waiting room works. Batching reservations or splitting
      the stock over several rows makes the launch itself faster. More workers alone don't, and neither does sharding by
      item. Turning away orders that we could fill doesn't meet the requirement.
  growth:
    effect: which part reaches its limit first, and which resource runs out
    fix: Adding capacity to that part, or taking load off it, works. Enlarging a different part doesn't.
  crash:
    effect: the stock stays reserved for an order that nobody is working on
    fix: Saved progress with a worker that resumes it works, and so do redelivered messages or a workflow engine, if
      repeating a step is harmless. Expiring the reservation and declining the order works too, if a late payment can't
      confirm it. Cleaning up in a catch block doesn't, because a crash skips it.
  last-item:
    effect: both orders can read a stock of one, and the duplicate can subtract a second time
    fix: A conditional update, a row lock, a version check or a single writer per item stops the race. The duplicate
      needs a reservation that's unique per order, saved atomically with the new count. Reading and then writing
      without any of these doesn't work.
  failed-undo:
    effect: the customer has paid for nothing, and there's no further step to roll back to
    fix: Saving that a refund is owed and retrying it idempotently works, with an alert or a person as the last resort.
      Logging the error and marking the order as canceled doesn't.
