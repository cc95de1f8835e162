name: Night billing
difficulty: medium
topics: [payments, pagination, retries, idempotency, webhooks]
parts:
  - minutes: 10
    hints:
      - Which field tells you that the list has ended? An empty page doesn't, and neither does `total`.
      - An invoice can appear on two pages. Collect them in a map by ID.
  - minutes: 10
    hints:
      - In floating point, 19.99 times 100 is a little less than 1999. Convert the text with a decimal type.
      - Not every currency has two decimal places.
  - minutes: 20
    hints:
      - Put all retrying into one function, and go through the table of errors row by row.
      - After a 500, you don't know whether the customer paid. What makes it safe to ask again?
      - The idempotency key has to be the same after a restart, so build it from the invoice's ID.
  - minutes: 20
    hints:
      - Check the signature against the bytes that you received, before you parse them.
      - Remember which charges you've shipped or seen refunded. A failed shipment doesn't count.
      - Two copies of an event can both pass your check before either one ships. Hold a lock across both steps.
