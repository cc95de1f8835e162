name: Paginate the order history
purpose: |
  The order page takes too long to render for our biggest customers, so `history` now returns a page at a time. It uses a cursor instead of an offset, so new orders don't shift the pages.
faults:
  - id: skips-imported
    says: The cursor check requires a lower ID even when the time is earlier, but IDs should only break ties. An imported order can have a high ID and an old time, so later pages skip it.
decoys:
  - Taking one more order than the page holds isn't an off-by-one. It's how the code knows that there's another page.
  - The cursor lookup accepts a canceled order on purpose. Canceling the last order on a page mustn't break the link to the next one.
