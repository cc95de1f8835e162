stages:
- approach: Refilling discards partial intervals, and days use the local zone. Advance the refill time only by earned tokens, reset it when full,
    and use UTC throughout. Skipping only empty refills still loses time.
  facts:
  - question: Does a refused request cost anything?
    answer: A refused request costs nothing.
    phrasings:
    - Do refusals use quota?
    - Do refusals take tokens?
  - question: Are limits per key?
    answer: All keys of an account share its bucket and daily quota.
    phrasings:
    - Do keys share a quota?
    - Who owns the bucket?
  - question: What does RetryAfter mean?
    answer: '`RetryAfter` is the shortest wait after which the same request is allowed, if no others come in between.'
    phrasings:
    - Can it be an estimate?
    - How long should clients wait?
  hints:
  - With one token a second, ask every 0.7 seconds. Then try a clock in Tokyo.
  - What happens to time that didn't earn a whole token? Whose date are you using?
  - Advance by whole intervals unless the bucket is full, and compute both the day and midnight in UTC.
- approach: Give each limited key its own bucket. Check both buckets and the quota before spending anything, and return the longest wait. Common
    mistakes are taking the key's token early and returning the first wait found.
  facts:
  - question: Does a key's rate replace the account's?
    answer: A key with a rate needs a token from its own bucket and one from the account's.
    phrasings:
    - Do both limits apply?
    - Which bucket pays?
  - question: What about keys without a rate?
    answer: Keys without a rate work as before.
    phrasings:
    - Is a rate required?
    - Do existing keys change?
  - question: What if the database fails?
    answer: If a database call fails, `Allow` returns the error, and the request costs nothing.
    phrasings:
    - Does an error cost a token?
    - Should I allow requests on errors?
  hints:
  - Try a key that has a token while its account has none.
  - What may a refusal change? What if both buckets are empty?
  - Check every limit first, return the longest wait, and take tokens only on success.
- approach: Keep totals and unwritten counts per account and day, clearing counts only once written. Holding the lock throughout works; writing
    outside it requires serialized flushes. Common mistakes lose a failed batch or requests that arrive during a write.
  facts:
  - question: Can flushes overlap?
    answer: A flush can overlap with requests and with another flush.
    phrasings:
    - Do requests continue during a flush?
    - Does Flush run alone?
  - question: What does a successful Flush promise?
    answer: When `Flush` returns `nil`, the database has every request that was allowed before the call.
    phrasings:
    - Can it return early?
    - What does nil mean?
  - question: Are there several servers?
    answer: Only one server runs at a time.
    phrasings:
    - Is the limiter distributed?
    - Does another server count usage?
  hints:
  - Allow a request before midnight, and flush after it. Then let that write fail.
  - Which count does the quota need, and which does the database need?
  - Keep totals and pending counts by account and day. Flush under a lock, and clear only what was saved.
  followUps:
  - question: What does a crash lose?
    answer: Requests since the last successful flush, usually a second's worth. We'd undercharge slightly.
  - question: How would several servers share a quota?
    answer: I'd route each account to one server, or let servers reserve portions from a central counter.
