stages:
- approach: Full join payments and bank lines, and compare the amounts in a NULL-safe way. Replace missing amounts with zero only when subtracting.
    Doing so before comparing hides unmatched zero lines, and a left join misses one side.
  facts:
  - question: Can a payment have several lines?
    answer: A payment has at most one bank line, linked only by `payment_id`.
    phrasings:
    - Are payments split?
    - How do lines match payments?
  - question: Can a line be 0 cents?
    answer: A line can be zero or negative. Without a payment, it's a mismatch whatever its amount.
    phrasings:
    - Can bank amounts be negative?
    - Does every unmatched line count?
  - question: Does the row order matter?
    answer: You can return the rows in any order.
    phrasings:
    - Should I sort the result?
    - Is any order fine?
  followUps:
  - question: What if the bank splits payments?
    answer: Sum the lines per payment first, keeping unlinked lines separate.
  - question: What if your database has no full join?
    answer: Use a left join, and add the unmatched lines with `UNION ALL`.
