stages:
- approach: Let one class own the taken seats and find the first adjacent run, row by row. Common mistakes are counting free seats without checking
    adjacency and ignoring gaps left by refunds.
- approach: Keep pricing apart from seating. Try every number of family tickets, cover the rest with singles, and take the minimum. Greedily using
    family tickets, or allowing only one, overcharges.
- approach: Filter rows by seat type, and add the surcharge per person after finding the best ticket price. A common mistake is leaving out people
    on a family ticket.
- approach: Take seats on reservation, store a deadline, and release expired holds before searching. Payment checks and clears the deadline. Comparing
    orders by seats and price lets a late customer pay for someone else's order.
  followUps:
  - question: How would you prevent double sales across servers?
    answer: I'd insert an order's seats in one transaction, with a unique key on showing and seat.
  - question: What if a payment is confirmed just after the deadline?
    answer: I'd extend the hold while payment is running, and refund the card if the seats are gone.
