stages:
- approach: Use two-phase commit. A bank that votes yes locks its account, asks until it learns the decision, and remembers finished transfers.
    Common mistakes are aborting alone after voting yes and returning a balance while undecided.
  facts:
  - question: Is the network reliable?
    answer: Messages between servers can get lost, arrive late, or arrive twice.
    phrasings:
    - Can messages get lost?
    - Can a message arrive twice?
  - question: Can a balance reach zero?
    answer: A balance may reach zero, but never go below it.
    phrasings:
    - Are overdrafts allowed?
    - Can I transfer everything?
  - question: Can the coordinator be one of the two banks?
    answer: Any server can coordinate, including the source or the target.
    phrasings:
    - Is it always a third server?
    - Who gets the request?
- approach: Sync a yes vote before sending it, and the commit decision before announcing it. Presume abort for unknown transfers. Apply and unlock
    in one record. A common mistake restores the lock but never asks for the decision again.
  facts:
  - question: Can all servers crash at once?
    answer: All servers can crash at the same time.
    phrasings:
    - Does one server always stay up?
    - How many can crash together?
  - question: How long can a server be down?
    answer: A crashed server can return after any length of time.
    phrasings:
    - Is downtime bounded?
    - Are restarts quick?
  - question: May I refuse while a server is down?
    answer: While a server is down, you may refuse or ignore requests. A refused transfer must never happen.
    phrasings:
    - Must I stay available during a crash?
    - Can requests go unanswered?
- approach: 'Let durable votes decide: two yes votes commit, banks ask each other, and a no is permanent. Having the source bank coordinate also
    works. Committing on two votes while the coordinator can still abort is wrong.'
  facts:
  - question: How many servers can be gone for good?
    answer: At most one of the three servers crashes for good.
    phrasings:
    - Can two disappear?
    - Can any server be lost?
  - question: Am I told that a server is gone?
    answer: Nobody tells you. A silent server may be gone, cut off, or about to return.
    phrasings:
    - Can I tell dead from slow?
    - Might it return?
  - question: What if the lost server is the source or target?
    answer: If the lost server is a transfer's source or target, the other bank may stay locked. The third must still return its balance.
    phrasings:
    - May a bank stay locked?
    - Who may still wait?
  followUps:
  - question: How would you avoid blocking on any single server?
    answer: I'd replicate each bank and the coordinator with consensus, and run two-phase commit between those groups.
  - question: What would a saga change?
    answer: It would debit, then credit, and refund on failure. Accounts wouldn't stay locked, but readers could see half a transfer.
