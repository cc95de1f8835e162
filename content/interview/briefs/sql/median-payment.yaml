stages:
- approach: Number each account's payments by amount, and average the middle one or two. The built-in continuous percentile also passes. Common
    mistakes are ranking ties equally and losing the half cent to integer division.
  facts:
  - question: What if the count is even?
    answer: With an even count, return the mean of the two middle amounts, without rounding.
    phrasings:
    - Should I round?
    - Can the median be fractional?
  - question: Do duplicate amounts count?
    answer: Every payment counts, including duplicates and zeros.
    phrasings:
    - Do zeros count?
    - Should I skip any payments?
  - question: Does the row order matter?
    answer: You can return the rows in any order.
    phrasings:
    - Should I sort the result?
    - Is any order fine?
  followUps:
  - question: What would you use in production?
    answer: '`PERCENTILE_CONT(0.5)`, which interpolates between the middle values.'
  - question: Can you combine daily medians into a monthly one?
    answer: Medians don't combine. Use the raw amounts, or a mergeable sketch for an estimate.
