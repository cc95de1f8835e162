stages:
- approach: The balance only covers seven days, and a bank refusal ends the loop. Sum everything through Friday, catch refusals per payout, and
    record only accepted transfers. A carry-over map updated by the preview hides the symptom and inflates balances.
  facts:
  - question: What's the minimum payout?
    answer: A shop is paid once it's owed at least ten euros.
    phrasings:
    - Is exactly ten euros enough?
    - Which shops have to wait?
  - question: What if we run on Monday?
    answer: Entries after the payout's Friday wait, even if we run it on Monday.
    phrasings:
    - Do weekend sales count?
    - What's the cutoff?
  - question: May due change anything?
    answer: '`due` is a preview that support opens all day, so it must change nothing.'
    phrasings:
    - Who calls due?
    - Is due called only once?
  hints:
  - Let a shop earn six euros in each of two weeks. Then close another shop's account.
  - Which entries does the balance include? Where does the bank's exception go?
  - Sum all entries through Friday. Catch each refusal, and record only accepted transfers.
- approach: Round shares down, give leftover cents to the first accounts, and record each accepted transfer separately. Rounding to the nearest
    cent creates money, and recording only a complete payout pays accounts twice after a partial failure.
  facts:
  - question: Who gets leftover cents?
    answer: Round down, then give one cent each to the first accounts, in the shop's order, until nothing is left.
    phrasings:
    - How do I round?
    - What if it doesn't divide evenly?
  - question: What if one account is refused?
    answer: If the bank refuses one account, the others still get their shares.
    phrasings:
    - Is a payout all or nothing?
    - Do the others still get paid?
  - question: What happens to a refused share?
    answer: We still owe the shop a refused share.
    phrasings:
    - Is that money lost?
    - Do we still owe it?
  hints:
  - Split 1,001 cents between two equal accounts.
  - If the second transfer fails, what should the ledger show?
  - Use integer division, hand out the remainder, and record each accepted transfer separately.
- approach: Replace list scans with a set of IDs and entries indexed by shop, under one lock. Concurrent collections need an atomic check and
    insert. A single running balance is wrong because it loses the Friday cutoff.
  facts:
  - question: What load should I expect?
    answer: Expect 2,000 shops and 200,000 sales a week.
    phrasings:
    - How many shops are there?
    - How many sales arrive?
  - question: Can a sale arrive twice?
    answer: A sale can arrive twice, even on two servers at once. Its id counts once.
    phrasings:
    - Can two servers get the same sale?
    - Do duplicates count?
  - question: Does the Friday cutoff still apply?
    answer: A payout still covers only entries up to its Friday.
    phrasings:
    - Can I pay the current balance?
    - Do later sales count?
  hints:
  - What does adding the 200,000th sale have to scan?
  - Which lookups does the ledger need? What if two servers add the same sale?
  - Index by id and by shop, and make checking and adding atomic.
  followUps:
  - question: What if we crash after the bank accepts a transfer?
    answer: We could pay twice. I'd save the intent first, and retry with the same idempotency key.
  - question: How would you deduplicate sales in a database?
    answer: With a unique constraint on the ID, so checking and inserting are one step.
