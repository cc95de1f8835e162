# Practice for the debrief. The answers are shuffled.
questions:
  - id: timeout
    ask: Your call to the provider times out. What's the payment's status?
    right: Processing, until the provider tells us
    wrong:
      - say: Failed, so that the customer can try again
        reply: The call may still go through, and then they pay twice.
      - say: Succeeded, because most charges do
        reply: The merchant would ship goods that nobody paid for.
      - say: Canceled, because we closed the connection
        reply: Closing a connection doesn't stop the provider's work.
  - id: key
    ask: Who creates the idempotency key for a merchant's request?
    right: The merchant, once for each order
    wrong:
      - say: The merchant, for each attempt
        reply: A retry would look like a new payment.
      - say: Our API, when the request arrives
        reply: A retry is a new request, so it would get a new key.
      - say: Our API, from the card and amount
        reply: Someone who buys the same coffee twice would only pay once.
  - id: race
    ask: Two requests with the same key reach two servers at once. What makes them one payment?
    right: A unique constraint on the key
    wrong:
      - say: Looking the key up before the insert
        reply: Both lookups can find nothing, and both servers insert.
      - say: A lock inside each of the two servers
        reply: Neither server can see the other's lock.
      - say: A set of recent keys in each server's memory
        reply: Each server has only seen its own request.
  - id: order
    ask: When do you first commit the payment's row?
    right: Before calling the provider, as “processing”
    wrong:
      - say: After the provider has answered
        reply: A crash in between leaves a charge that you know nothing about.
      - say: In a transaction around the call
        reply: A rollback removes your row, but not the charge.
      - say: When the daily file lists it
        reply: Merchants couldn't look it up, and you couldn't recognize a retry.
  - id: amount
    ask: How do you store $49.99?
    right: As the integer 4999, with a currency
    wrong:
      - say: As a double, rounded for display
        reply: A double can't hold 49.99 exactly, and the errors add up in sums.
      - say: As the text that the merchant sent
        reply: You'd have to parse it for every sum, and merchants write amounts differently.
      - say: As the integer 4999, always meaning US cents
        reply: Other currencies have other units. The yen has no cents at all.
  - id: mistake
    ask: A ledger entry from last week has the wrong amount. What do you do?
    right: Add entries that correct it
    wrong:
      - say: Update the entry, and log the change
        reply: Last week's reports would no longer match the ledger.
      - say: Delete the entry, and insert the right one
        reply: You'd lose the record of what happened.
      - say: Adjust the merchant's balance directly
        reply: The balance would no longer be the sum of its entries.
