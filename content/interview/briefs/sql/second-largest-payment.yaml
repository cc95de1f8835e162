stages:
- approach: Take the maximum amount below the overall maximum. A scalar subquery that skips one distinct amount also works. Common mistakes are
    ignoring ties for first place and returning no row instead of NULL.
  facts:
  - question: What if the largest amount repeats?
    answer: Equal amounts count once. For 900, 900 and 400, return 400.
    phrasings:
    - How do ties work?
    - Do duplicates count?
  - question: What if there's no second amount?
    answer: With fewer than two different amounts, even with no payments, return one row with NULL.
    phrasings:
    - Can the table be empty?
    - What if all amounts are equal?
  - question: Can an amount be 0?
    answer: Amounts are never NULL or negative, and 0 counts like any other.
    phrasings:
    - Can amounts be NULL?
    - Are there negative amounts?
  followUps:
  - question: How would you find the nth largest?
    answer: Sort distinct amounts descending, skip n minus 1, and take one in a scalar subquery.
  - question: Why doesn't `RANK` work?
    answer: After a tie for first, no row has rank 2.
