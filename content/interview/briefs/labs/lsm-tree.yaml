stages:
- approach: Log writes into a memtable, and flush it to sorted files with sparse indexes. Read newest first, one block per file. Removals are
    tombstones. Treating a tombstone as a missing key brings old values back.
  facts:
  - question: What do keys and values look like?
    answer: Keys have 1 to 20 characters, and values 1 to 100. Both use lowercase letters, digits, and hyphens.
    phrasings:
    - How long can a value be?
    - Which characters can appear?
  - question: Does a scan include its end key?
    answer: A scan includes its start, but not its end.
    phrasings:
    - Is the range inclusive?
    - What are a scan's bounds?
  - question: How do keys sort?
    answer: Keys sort as strings, so `k10` comes before `k9`.
    phrasings:
    - Is the order numeric?
    - Does k9 come before k10?
- approach: Merge adjacent files of similar size, keep the newest values, and delete the inputs. Drop tombstones only when no older file can hold
    the key. A common mistake lists merged old data as the newest.
  facts:
  - question: How much may a lookup read?
    answer: A `get` may read 10,000 bytes, and a small scan 20,000.
    phrasings:
    - What's the read budget?
    - What's the limit for scans?
  - question: When may I merge?
    answer: You may merge during a `put` or `remove`, or in a timer.
    phrasings:
    - Must compaction run in the background?
    - Can a write trigger it?
  - question: How much data is there?
    answer: Expect up to 2,000 writes, and up to 1,200 keys with about 85,000 bytes of data.
    phrasings:
    - How many keys are there?
    - How many writes should I expect?
- approach: Sync the new file and a new manifest, rename the manifest, and only then delete inputs. Recovery skips torn log records and removes
    unlisted files. Common mistakes are deleting early and appending to a leftover partial file.
  facts:
  - question: Can it crash again during recovery?
    answer: A crash can come between any two things you do, even during recovery.
    phrasings:
    - Can the constructor be interrupted?
    - When can a crash happen?
  - question: What happens to a write that a crash interrupts?
    answer: An interrupted write counts completely or not at all. If it's missing after the restart, it must not appear later.
    phrasings:
    - Must an unconfirmed write survive?
    - Can half a write count?
  - question: Do writes to different files reach the disk in order?
    answer: Writes to different files can reach the disk in any order, unless there's a sync between them.
    phrasings:
    - Can the disk reorder across files?
    - Which file is saved first?
  followUps:
  - question: How would you speed up lookups of missing keys?
    answer: I'd add a Bloom filter per file. About ten bits per key skip 99% of needless file reads.
  - question: What if compaction falls behind?
    answer: Files pile up, reads slow down, and the disk fills. I'd throttle writes until it catches up.
