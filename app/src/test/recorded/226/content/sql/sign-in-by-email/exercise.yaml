name: Sign In by Email
kind: speed
difficulty: easy
minutes: 10
chapter: Make it fast
order: 37
aliases: [expression index, functional index, case-insensitive search]
parameters:
  email: text
values:
  email: [ann_lee@example.com, Ann_Lee@Example.com, ANN_LEE@EXAMPLE.COM]
  customers.email: [Ann_Lee@example.com, ann_lee@example.com, ANN_LEE@EXAMPLE.COM, ann.lee@example.com, ann_lee@example.com.au, bob@example.com]
calls:
  an address in lower case: [customer_4242@example.com]
  an address in upper case: [CUSTOMER_31337@EXAMPLE.COM]
  an address with two accounts: [Customer_999@example.com]
  an unknown address: [nobody@example.com]
hints:
  - Add an index on `email`, run the samples, and read the plan. Does PostgreSQL use the index?
  - That index holds addresses as they were typed. What does the query compare?
  - An index can hold the result of an expression. The query has to use the same expression.
