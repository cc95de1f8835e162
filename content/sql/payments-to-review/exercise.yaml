name: Payments to Review
kind: query
difficulty: easy
minutes: 5
chapter: Filter and join
order: 1
aliases: [operator precedence, where]
values:
  payments.status: [pending, succeeded, failed]
  payments.cents: [50000, 99, 100, 49999, 50001, 101, 1, 2500, 200000]
hints:
  - You need three comparisons. Which one has to hold for every row that you return?
  - Try your condition on a payment of 80,000 cents that has already succeeded.
  - "`AND` binds more tightly than `OR`. Put parentheses around the two amount tests."
