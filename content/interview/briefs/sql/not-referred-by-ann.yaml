stages:
- approach: Compare the referrer with the parameter in a NULL-safe way, or explicitly keep customers without a referrer. A plain inequality is
    unknown for NULL, so it silently drops those customers.
  facts:
  - question: Do indirect referrals count?
    answer: Only direct referrals count, so someone Ann referred indirectly still gets the email.
    phrasings:
    - What about referrals of referrals?
    - Should I follow the chain?
  - question: Are customer names unique?
    answer: Two different customers can have the same name.
    phrasings:
    - Can customers share a name?
    - What about duplicate names?
  - question: Does the row order matter?
    answer: You can return the rows in any order.
    phrasings:
    - Should I sort the result?
    - Is any order fine?
  followUps:
  - question: Does a `CHECK` treat NULL the way `WHERE` does?
    answer: 'They differ: `WHERE` drops a row whose condition is unknown, and a `CHECK` accepts it.'
  - question: How would you exclude indirect referrals?
    answer: Collect them with a recursive query, and exclude them with `NOT EXISTS`.
