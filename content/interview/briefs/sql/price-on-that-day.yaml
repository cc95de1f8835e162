stages:
- approach: For each product, look up the latest price that starts on or before the day, using a subquery, lateral join or window. Filtering dates
    after a left join drops products that have only future prices.
  facts:
  - question: What if a product has no price yet?
    answer: Every product appears, with NULL if it has no price yet on that day.
    phrasings:
    - Does every product appear?
    - What if all its prices start later?
  - question: Do IDs follow time order?
    answer: A later row can have a lower ID.
    phrasings:
    - Is a higher ID always newer?
    - Are IDs chronological?
  - question: Does the row order matter?
    answer: You can return the rows in any order.
    phrasings:
    - Should I sort the result?
    - Is any order fine?
  followUps:
  - question: Which index makes this fast?
    answer: One on product and start date, which the unique constraint already provides.
  - question: Would you store end dates, too?
    answer: They simplify lookups, but each change writes two rows, and you must prevent gaps and overlaps.
