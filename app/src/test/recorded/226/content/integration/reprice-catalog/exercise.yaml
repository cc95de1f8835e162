name: Reprice the catalog
difficulty: medium
topics: [apis, concurrency, pagination, batching]
parts:
  - minutes: 10
    hints:
      - The address of the next page is in a header, not in the body.
      - Stay with whole numbers. Multiply by the percentage that's left, add 50, and divide by 100.
  - minutes: 15
    hints:
      - A 412 means that your copy of the product is out of date. That includes every field, not just the tag.
      - After a 412, read the product again and decide again. It may have a new price, or no longer be in the sale.
  - minutes: 20
    hints:
      - The status of a bulk request says nothing about its rows. Look at each result.
      - Keep a queue of products. Send up to ten, and put a fresh copy of each failed one back in the queue.
  - minutes: 15
    hints:
      - Rounding loses information, so you can't compute the old price. Have `sale` write it to a file.
      - Record the prices from the write that succeeded, not from your first read.
      - Undoing is the same loop as the sale, with a different function from a product to its new price.
