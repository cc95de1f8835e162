stages:
- approach: Append every change to a write-ahead log, sync, and then reply. Replay the log into a map on startup. Common mistakes are replying
    before the sync and forgetting to sync removals.
  facts:
  - question: What do keys and values look like?
    answer: Keys have 1 to 20 characters, and values 1 to 100. Both use lowercase letters, digits, and hyphens.
    phrasings:
    - How long can a value be?
    - Which characters can appear?
  - question: Can it crash again during recovery?
    answer: A crash can come between any two things you do, even during recovery.
    phrasings:
    - Can the constructor be interrupted?
    - When can a crash happen?
  - question: Does the data fit in memory?
    answer: The store holds about a dozen keys at a time, so it fits in memory.
    phrasings:
    - How many keys are there?
    - How large is the store?
- approach: Start each record with a separator and a checksum, and skip invalid ones. Safely rewriting the valid prefix also works. A common mistake
    appends straight after a torn record, corrupting the next write.
  facts:
  - question: What happens to a write that a crash interrupts?
    answer: An interrupted write counts completely or not at all. If it's missing after the restart, it must not appear later.
    phrasings:
    - Must an unconfirmed write survive?
    - Can half a write count?
  - question: Can synced data be damaged?
    answer: A crash never damages data that you've synced.
    phrasings:
    - Can old records tear?
    - Is synced data safe?
  - question: Can I truncate a file?
    answer: The disk has no operation that shortens a file.
    phrasings:
    - Can I cut off the end?
    - Is there a way to shorten a file?
- approach: When the log outgrows the data, write the live map to a fresh file, sync it, and rename it over the log. Common mistakes are renaming
    before syncing and appending to a leftover temporary file.
  facts:
  - question: Do writes to different files reach the disk in order?
    answer: Writes to different files can reach the disk in any order, unless there's a sync between them.
    phrasings:
    - Can the disk reorder across files?
    - Which file is saved first?
  - question: How much space may I use?
    answer: After 1.5 idle seconds, your files may take twice the peak data size plus 4,000 bytes.
    phrasings:
    - When is space measured?
    - What's the disk limit?
  - question: Does the space limit apply right after a crash?
    answer: After a crash, you have 20 writes to get back under the limit.
    phrasings:
    - Is there a grace period?
    - How soon must I clean up after a restart?
- approach: Try the append before changing memory, and refuse if it fails. Abandon a compaction that doesn't fit. Common mistakes are deleting
    the old log to make room and staying read-only once space returns.
  facts:
  - question: Must reads work on a full disk?
    answer: Reads must always work. You may refuse a `put` or `remove` only while the disk is full.
    phrasings:
    - Can I refuse a get?
    - Which requests may I refuse?
  - question: Can a refused write apply later?
    answer: A refused write must have no effect, now or after a restart.
    phrasings:
    - What does refusing promise?
    - Can I queue refused writes?
  - question: What if only part of an append fits?
    answer: '`tryAppend` appends everything and returns true, or appends nothing and returns false.'
    phrasings:
    - Is tryAppend all or nothing?
    - What does tryAppend return?
- approach: 'Use group commit: append waiting writes, sync once from a timer, then apply and confirm them. Common mistakes are showing unsynced
    values to readers and compacting from a map that lacks the waiting writes.'
  facts:
  - question: How many clients are there?
    answer: Up to 40 clients send requests at once, and each needs a response within 2 seconds.
    phrasings:
    - How long may a client wait?
    - What load should I expect?
  - question: How slow is the disk?
    answer: A sync may take 100 milliseconds, and requests wait in line meanwhile.
    phrasings:
    - Can I serve requests during a sync?
    - Does syncing block?
  - question: May a crash undo a value that was read?
    answer: Once a `get` has seen a write, no crash may undo it.
    phrasings:
    - Can a read be taken back?
    - Must visible writes survive?
  followUps:
  - question: What if you confirmed immediately and synced once a second?
    answer: Writes would be much faster, but a power failure could lose about a second of confirmed ones.
  - question: What else does replacing a file safely take on Linux?
    answer: I'd also sync the directory after the rename. Otherwise, the rename may not survive.
