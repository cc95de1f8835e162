stages:
- approach: Keep a count for each item, or sum a list of changes, and treat unknown items as zero. A common mistake is subtracting units before
    checking that the whole shipment is available.
- approach: Record successful shipments with their times. Sum those in the period, and sort by descending units, then by name. A common mistake
    is reversing the whole sort, which also reverses the names.
- approach: Model a hold as a subtraction now and an addition at its deadline, or expire holds before every call. Common mistakes are forgetting
    expiration in `receive` and letting an old timer end an order's new hold.
- approach: Keep timestamped changes under each name. A merge moves current stock, holds and shipments, but leaves past availability alone. A
    common mistake is recording a hold's end when it's noticed rather than at its deadline.
  followUps:
  - question: How would you speed up queries about the past?
    answer: I'd store a running total with each change, and binary search by time.
  - question: How would you prevent overselling with concurrent orders?
    answer: I'd check and subtract atomically, with a lock per item or a conditional database update.
