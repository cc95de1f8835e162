stages:
- approach: Separate cash from inventory, and check both before changing either. Common mistakes are taking money for a sold-out product and leaving
    an overpayment as credit for the next customer.
- approach: Backtrack over the available coins, including those just inserted, trying the most large coins first. Dynamic programming also works.
    Greedy selection fails to make 30 cents from a quarter and three dimes.
- approach: Loop over all denominations in descending value, so a new coin needs no special case. A common mistake accepts dollar coins but never
    returns them as change.
- approach: Remember the last product sold, and reuse the change search for its price. Restock and forget the sale only after paying. Common mistakes
    are refunding twice and changing state after a refusal.
  followUps:
  - question: How would you accept cards?
    answer: I'd extract a payment interface, authorize first, and charge after the product drops.
  - question: What if the power fails during a sale?
    answer: I'd log each step before taking it, and finish or refund the sale after the restart.
