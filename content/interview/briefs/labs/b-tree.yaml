stages:
- approach: Keep sorted leaves and inner pages in one file. Split by bytes on overflow, pass a separator up, and sync before replying. Common
    mistakes are going left on an equal separator and forgetting that longer values also overflow pages.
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
- approach: Unlink empty pages from their parents, and put them on a persistent free list. Merging is optional. Common mistakes are keeping that
    list only in memory and deleting a separator just because its key was removed.
  facts:
  - question: What if I remove a missing key?
    answer: Confirm the removal even if the key had no value.
    phrasings:
    - Is removing twice an error?
    - Must a removed key exist?
  - question: Does the file have to shrink?
    answer: The file never has to shrink. The limit depends on the most keys the store has held at once.
    phrasings:
    - Must I give space back?
    - What is the space limit based on?
  - question: Can the store become empty?
    answer: The store may become completely empty.
    phrasings:
    - Can every key be removed?
    - Is there always a key left?
- approach: Log all changed pages under one checksum, sync, write them in place, and sync again. Recovery replays a complete log. Copy-on-write
    also works. Logging only splits is wrong, because a single page can tear.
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
  - question: Why are random UUIDs slow as primary keys?
    answer: Inserts land on different leaves, so the whole index must stay cached. Ascending keys only touch its right edge.
  - question: When would you prefer an LSM tree?
    answer: For many small random writes. A B-tree rewrites a page for each, while an LSM tree batches them.
