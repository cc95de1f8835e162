stages:
- approach: Buffer writes privately, and store versions under a commit counter. A snapshot is the counter's value at the start. Copying the data
    also works. Ordering versions by begin order or clock time leaks later commits into snapshots.
  facts:
  - question: Does a transaction see its own writes?
    answer: A transaction sees its own latest writes. Nobody else sees them before it commits.
    phrasings:
    - What if I read after writing?
    - Who sees uncommitted writes?
  - question: Do names show the order?
    answer: Names are never reused and say nothing about order.
    phrasings:
    - Are transaction names reused?
    - Does T1 begin before T2?
  - question: Can a request wait for another transaction?
    answer: Every request needs a reply within 20 milliseconds.
    phrasings:
    - May I block?
    - How fast must I reply?
- approach: At commit, fail if any written key has a version newer than the snapshot. Check all keys before storing any. Common mistakes are comparing
    values instead of versions and letting open transactions block others.
  facts:
  - question: Do equal values conflict?
    answer: Overlapping transactions that write the same key conflict whatever values they write.
    phrasings:
    - What if both write the same value?
    - Does the value matter?
  - question: Which transaction wins?
    answer: The first transaction to commit wins.
    phrasings:
    - Does the first writer win?
    - Does the older one win?
  - question: Can an open transaction make mine fail?
    answer: Open, failed, and aborted transactions never make another commit fail.
    phrasings:
    - Do aborted writes conflict?
    - Do failed commits count?
- approach: Track reads, including missing keys, and validate them along with writes at commit. Read-only transactions can then always succeed.
    Detecting dependency cycles also works. Looking only for mutual conflicts between pairs misses longer cycles.
  facts:
  - question: Do read-only transactions count?
    answer: Serializability covers all committed transactions, including those that only read.
    phrasings:
    - Must reports be serializable?
    - Is this only about writers?
  - question: Does reading a missing key count?
    answer: Reading a key with no value counts like any other read.
    phrasings:
    - What if a read finds nothing?
    - Are empty reads exempt?
  - question: Can I run transactions one at a time?
    answer: Transactions still overlap, and every request needs a reply within 20 milliseconds.
    phrasings:
    - May begin wait?
    - Is the reply deadline the same?
- approach: On a timer, expire old transactions and find the oldest open snapshot. Keep the version it reads and all newer ones. Common mistakes
    are deleting every version older than that snapshot and cleaning up only on requests.
  facts:
  - question: When does a transaction time out?
    answer: A transaction times out 5 seconds after `begin`, however active it is.
    phrasings:
    - Does activity extend it?
    - Is it an idle timeout?
  - question: Am I told about a timeout?
    answer: Nobody tells you about a timeout, and you get no more requests for that transaction.
    phrasings:
    - Will I get an abort?
    - Can requests follow a timeout?
  - question: When must a dead value be gone?
    answer: You have one second after all transactions open at its death have ended, or after its death if none was open.
    phrasings:
    - How soon must I free memory?
    - What's the cleanup deadline?
  followUps:
  - question: Why are long transactions a problem?
    answer: Their snapshots keep old versions alive, so one forgotten transaction can hold up cleanup for every key.
  - question: When would you prefer locks?
    answer: Under heavy contention, where optimistic transactions keep failing and retrying. The cost is waiting and deadlocks.
