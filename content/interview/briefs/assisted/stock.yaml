stages:
- approach: Refused orders keep earlier lines' items, and repeated cancellations return stock twice. Roll back on refusal, and remove canceled
    reservations after checking for shipment. Planning all lines against untouched stock oversells a repeated product.
  facts:
  - question: Can a product appear in several lines?
    answer: A product can appear in several lines of one order.
    phrasings:
    - Are an order's products distinct?
    - Can lines repeat?
  - question: Can a shipped order be canceled?
    answer: An order that has shipped can't be canceled.
    phrasings:
    - When is it too late to cancel?
    - Is shipping final?
  - question: Can a canceled order be placed again?
    answer: An order that was refused or canceled can be placed again.
    phrasings:
    - What about refused orders?
    - Is a refusal final?
  hints:
  - Place an order whose second line fails. Then cancel another order twice.
  - Compare the counts before and after. What was left behind?
  - Roll back earlier picks on refusal, and remove a reservation when its cancellation succeeds.
- approach: First look for a single warehouse as before. Otherwise, stably sort by descending stock and take until the line is filled. Common
    mistakes are always starting with the fullest warehouse and accepting a partly filled line.
  facts:
  - question: When should I split?
    answer: Split only if no single warehouse has enough. Otherwise, use the first in our list that does.
    phrasings:
    - What if one warehouse has enough?
    - Does the fullest always go first?
  - question: What about ties?
    answer: Our list of warehouses breaks ties.
    phrasings:
    - What if two are equally full?
    - Does list order matter in a split?
  - question: What if the total isn't enough?
    answer: If the warehouses together don't have enough, the whole order is refused.
    phrasings:
    - Can I fill part of a line?
    - Are partial orders allowed?
  hints:
  - With three chairs in one warehouse and four in the next, try orders of three, six, and eight.
  - Which of those orders should behave as before?
  - Keep the existing search, then fall back to a stable sort by stock, and check that nothing is missing.
- approach: Keep current counts by warehouse and product instead of summing movements, and lock whole order operations. A concurrent map alone
    still races, and concatenating warehouse and product without a separator makes keys collide.
  facts:
  - question: What load should I expect?
    answer: Expect 100,000 orders, from many threads at once.
    phrasings:
    - How many orders are there?
    - Can calls overlap?
  - question: What if an order is sent again?
    answer: A reserved or shipped order can arrive again days later. It gets the same picks, and reserves nothing more.
    phrasings:
    - Can I forget shipped orders?
    - How late can a retry come?
  - question: Can we briefly oversell?
    answer: Every rule still applies, and no count may ever be negative.
    phrasings:
    - May a count go negative?
    - Are the rules relaxed under load?
  hints:
  - Trace two threads that order the last chair.
  - What does looking up a count cost? Which steps must be atomic?
  - Keep a count per warehouse and product, and lock around each order operation.
  followUps:
  - question: What if one lock is too slow?
    answer: I'd lock the order's ID, then its products in sorted order to avoid deadlock.
  - question: How would you reserve in a database?
    answer: In one transaction, I'd insert the unique order ID and decrement each count only if enough remains, rolling back otherwise.
