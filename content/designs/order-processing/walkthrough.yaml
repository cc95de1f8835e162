# Practice for the debrief. The answers are shuffled.
questions:
  - id: steps
    ask: In what order do you run the steps?
    right: Reserve, authorize, capture
    wrong:
      - {say: "Authorize, capture, reserve", reply: "If the item is gone, you've charged for an order that you can't fill."}
      - {say: "All at once, to save time", reply: "The capture can succeed while the reservation fails."}
      - {say: "Check stock, capture, subtract", reply: "Somebody else can take the item between the check and the subtraction."}
  - id: outbox
    ask: How do you make sure that a saved order's first message is sent?
    right: Save it in the order's own transaction
    wrong:
      - {say: "Publish it right after the commit", reply: "A crash in between leaves an order that nobody works on."}
      - {say: "Publish it just before the commit", reply: "If the commit fails, inventory reserves stock for an order that doesn't exist."}
      - {say: "Retry the publish until it works", reply: "The retry loop dies with the server."}
  - id: reserve
    ask: How do you take one unit without overselling?
    right: Subtract one where the count is positive
    wrong:
      - {say: "Read the count, and write back one less", reply: "Two orders can both read 1, and both write 0."}
      - {say: "Check a cached count first, and then subtract one", reply: "The cache can show a unit that's already gone."}
      - {say: "Subtract one, and fix negative counts at night", reply: "You've already confirmed orders that you can't fill."}
  - id: overtake
    ask: A release reaches inventory before the delayed reservation that it undoes. What should inventory do?
    right: Remember it, and refuse the reservation
    wrong:
      - {say: "Ignore it, because nothing is reserved for that order", reply: "The reservation arrives next, and nobody ever releases it."}
      - {say: "Add the units back to the stock right away", reply: "Until the reservation arrives, if it ever does, you can sell units that don't exist."}
      - {say: "Report an error, so that the saga can stop", reply: "The late reservation still takes the stock."}
  - id: hot-row
    ask: One item's row handles 200 reservations a second. What raises that?
    right: Reserving in batches
    wrong:
      - {say: "Doubling the workers", reply: "They all wait for the same lock."}
      - {say: "Sharding stock by item", reply: "That item still has one row, on one shard."}
      - {say: "Adding read replicas", reply: "A reservation is a write."}
  - id: refund
    ask: A refund fails three times. What's the order's state?
    right: Refunding, with a retry scheduled
    wrong:
      - {say: "Canceled, with an error in the log", reply: "You still owe the customer money, and nothing will send it."}
      - {say: "Confirmed, since it's paid", reply: "You canceled it because you can't fill it."}
      - {say: "Deleted, so it can start over", reply: "You'd lose the only record that you owe money."}
