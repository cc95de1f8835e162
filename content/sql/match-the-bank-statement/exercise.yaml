name: Match the Bank Statement
kind: query
difficulty: medium
minutes: 15
chapter: Group
order: 18
aliases: [full outer join, reconciliation, is distinct from]
values:
  payments.cents: [1000, 500, 999]
  bank_lines.cents: [1000, 500, 1001, 0, -1000, -1]
hints:
  - There are three kinds of mismatch. Which of them does an inner join find?
  - You need the unmatched rows of both tables. Which join keeps them?
  - After a `FULL JOIN`, either amount can be NULL, and `<>` is then never true. Try `IS DISTINCT FROM`.
