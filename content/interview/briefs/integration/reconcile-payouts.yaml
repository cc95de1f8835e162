stages:
- approach: Parse amounts exactly into cents and sum the paid orders. Page through all payouts and sum the paid ones. Common mistakes are truncating
    floating-point amounts and counting canceled orders or returned payouts.
  facts:
  - question: Do returned payouts count?
    answer: A returned payout never reached us, so it doesn't count.
    phrasings:
    - What does returned mean?
    - Did we get a returned payout?
  - question: Can CSV fields contain commas?
    answer: Fields never contain commas or quotes.
    phrasings:
    - Are fields quoted?
    - Does the file use escaping?
  - question: What unit do I print?
    answer: Print both totals in whole cents.
    phrasings:
    - Dollars or cents?
    - Do totals have decimals?
- approach: Convert each paid order's time to the bank's day in Phoenix, then group orders and paid payouts by day. Common mistakes are using
    the UTC date and looping only over days that have a payout.
  facts:
  - question: Can a day have no payout?
    answer: A day can have no payout. Print 0 for what the bank paid.
    phrasings:
    - What if a payout is missing?
    - What do I print for an unpaid day?
  - question: Do I print only mismatches?
    answer: Print each of the bank's days that has a paid order, in any order.
    phrasings:
    - Which days do I print?
    - Must the days be sorted?
  - question: Can a day have several payouts?
    answer: After a returned payout, the bank may send another for the same day.
    phrasings:
    - Are payout days unique?
    - Is a returned payout resent?
- approach: For each order, convert at the rate of the bank's day, round half up, then subtract the rounded percentage fee and the fixed fee.
    Use exact arithmetic. Common mistakes are rounding halves to even and applying fees to daily totals.
  facts:
  - question: How does half a cent round?
    answer: Half a cent always rounds up.
    phrasings:
    - What's the rounding rule?
    - Is it banker's rounding?
  - question: Can I hardcode the fees?
    answer: Fees come from the API, and an account may have none.
    phrasings:
    - Are fees always the same?
    - Can fees be zero?
  - question: What does a rate mean?
    answer: A rate is the number of dollars for one euro, yen or dollar.
    phrasings:
    - Which way does the rate go?
    - Is the rate in cents?
- approach: 'Repeat in rounds: wait 30 seconds, list the disputes, and file each missing one once. Waiting before the first round covers restarts.
    Common mistakes are retrying blindly and trusting the list right after a failure.'
  facts:
  - question: Does the bank detect duplicates?
    answer: The bank doesn't detect duplicates, and it ignores idempotency keys.
    phrasings:
    - Do idempotency keys work?
    - Is filing twice harmless?
  - question: Is anyone else filing?
    answer: A colleague filed some yesterday, but nobody else is filing now.
    phrasings:
    - Are there existing disputes?
    - Could a colleague file at the same time?
  - question: What if the bank overpaid?
    answer: Dispute only underpaid days that have no dispute yet, for exactly the difference.
    phrasings:
    - Which days need a dispute?
    - How much do I dispute?
  followUps:
  - question: What if two copies of this job ran at once?
    answer: Both could see a missing dispute and file it. I'd hold a shared lock so only one runs.
  - question: What would you ask the bank to change?
    answer: I'd ask for idempotency keys or a limit of one dispute per day, so retries are safe without waiting.
