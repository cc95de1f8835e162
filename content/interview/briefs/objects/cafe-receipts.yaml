stages:
- approach: Compute all amounts in a bill that knows nothing about text, and format it separately. Common mistakes are rounding the tax per item
    and missing the discount at exactly $20.
- approach: Add a second formatter that reads the same bill. The net amount is the subtotal minus the discount. Working backward from the rounded
    total can be off by a cent.
  followUps:
  - question: What if food and drinks have different tax rates?
    answer: The bill computes tax per category. The receipt prints another line, but does no arithmetic.
  - question: How would you split a 3,000-line class?
    answer: I'd move one group of methods that share fields, run the tests, merge, and repeat.
