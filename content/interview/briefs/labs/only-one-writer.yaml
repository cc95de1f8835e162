stages:
- approach: Keep the latest token and its deadline, and compare tokens on renewal and release. Common mistakes are letting an old holder release
    the new holder's lock and leaving an expiry timer active after renewal.
  facts:
  - question: Do renewals add up?
    answer: A successful renewal starts the one-second lease over.
    phrasings:
    - How long does a renewal last?
    - When does a renewed lease end?
  - question: Can a worker release twice?
    answer: Workers may release twice, or use a token that expired long ago without noticing.
    phrasings:
    - Can an expired token come back?
    - Do workers notice expiry?
  - question: What can a token be?
    answer: Tokens are positive integers that fit in a signed 64-bit number. None may be handed out twice.
    phrasings:
    - Can I reuse tokens?
    - Is zero a token?
- approach: Use increasing fencing tokens. Storage remembers the highest token that has written and rejects lower ones, but accepts equal ones.
    Asking the lock server fails during partitions, and its answer can be stale.
  facts:
  - question: Must a server respond while it's cut off?
    answer: Every running server must respond within half a second, even if it can't reach the others.
    phrasings:
    - Can I wait for the network to heal?
    - How fast must I reply?
  - question: Can a holder write several times?
    answer: A worker may write as often as it likes while its lease lasts.
    phrasings:
    - Is it one write per lease?
    - Is a second write allowed?
  - question: What if the lease is over but no later holder has written?
    answer: After a lease ends, you may accept or reject its writes until a later holder has written.
    phrasings:
    - Must every expired write fail?
    - May a late write succeed?
- approach: Sync tokens before issuing them, and save the report with its token in one append. After restart, wait out a full lease, or restore
    a saved deadline. Treating the lock as free creates two holders.
  facts:
  - question: Can all servers crash at once?
    answer: All servers can crash at the same time.
    phrasings:
    - Does one server always stay up?
    - How many can crash together?
  - question: Can a crash leave half an append?
    answer: A crash may lose the last unsynced appends, but never just part of one.
    phrasings:
    - Are appends atomic?
    - Can writes be torn?
  - question: Does a crash end a lease?
    answer: A lease lasts until its normal end, and workers don't notice the crash.
    phrasings:
    - Do workers notice a restart?
    - Is the lock free after a crash?
  followUps:
  - question: Why can't the worker check its own lease before writing?
    answer: It can pause between the check and the write. Only storage can do both atomically.
  - question: How would you choose the lease length?
    answer: Short leases recover faster, but need more renewals and expire during pauses. I'd go comfortably above normal pauses.
