stages:
- approach: Normalize each pair so that the lower ID comes first, then group, count, and take the latest time. Grouping by direction splits a
    conversation, and mirroring every message counts messages to yourself twice.
  facts:
  - question: Can users message themselves?
    answer: Messages to yourself form a conversation with the same ID in both columns. Each counts once.
    phrasings:
    - Can the sender be the receiver?
    - Do notes to yourself count?
  - question: Does the row order matter?
    answer: You can return the rows in any order.
    phrasings:
    - Should I sort the result?
    - Is any order fine?
  - question: How precise are the times?
    answer: Times are precise to the microsecond.
    phrasings:
    - Can times have fractional seconds?
    - What's the timestamp resolution?
  followUps:
  - question: How would you store each friendship only once?
    answer: Make the pair the primary key, and check that the first ID is lower.
  - question: How would you support group chats?
    answer: Add tables for conversations and their members, and give each message a conversation ID.
