stages:
- approach: Keep balances or a ledger, plus the IDs of successful payments. Validate everything before moving money. Common mistakes are using
    up an ID on a refused payment and allowing a wallet to pay itself.
- approach: Total the payments by payer, in the order of each payer's first payment, then use a stable sort by descending total. A common mistake
    is breaking ties alphabetically.
- approach: Before each call, repeatedly run the earliest due payment across all orders, breaking ties by start order. A scan or a heap works.
    Catching up one order at a time fails, because one order can fund another.
- approach: Record each balance change with its effective time, which for standing orders is the due time. A reversal adds opposite entries and
    excludes the payment from rankings. Common mistakes are rewriting history and keeping the payer's old place in ties.
  followUps:
  - question: How would you speed up `fundsAt`?
    answer: I'd store a running balance with each change, and binary search the wallet's history.
  - question: How would you make concurrent transfers safe?
    answer: I'd lock both wallets in a fixed order, then claim the ID and update both balances in one transaction.
