stages:
- approach: 'Give accounts a contract that all can honor: each reports how much can be withdrawn, and a withdrawal may be refused. Common mistakes
    are crediting a refused transfer and charging fixed accounts the fee.'
- approach: Add an account type with no fee that caps each withdrawal at $20 or its balance. Checking the cap only in the bank's withdrawal method
    lets transfers bypass it.
  followUps:
  - question: How would you handle concurrent transfers?
    answer: I'd lock both accounts in a fixed order to avoid deadlock.
  - question: Should a square extend a rectangle?
    answer: Not if callers can set the width alone. A subtype must keep its parent's promises.
