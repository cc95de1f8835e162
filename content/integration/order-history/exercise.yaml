name: Order history
difficulty: medium
topics: [api-design, pagination, concurrency, durability]
parts:
  - minutes: 12
    hints:
      - Take IDs from a counter that only goes up. The number of orders goes down when one is deleted.
      - Keep that counter's value with each order, as a number, and use it to break ties.
  - minutes: 12
    hints:
      - Decode the query with your library. A customer's name can contain `&`.
      - Sort by the pair of the field and the order's number. For a descending sort, reverse both.
  - minutes: 18
    hints:
      - If an order on the first page is deleted, where does offset 2 point now?
      - A cursor should say where the last page ended, in a way that still makes sense after that order is deleted.
      - Put the last order's sort value and its number in the cursor. The next page has the pairs that come after it.
  - minutes: 18
    hints:
      - A version number that goes up with each update makes a good ETag.
      - Save after every change, before you answer. Besides the orders, what else would a restart lose?
      - Save the counter and the versions, too. The highest remaining ID isn't the highest that you've used.
