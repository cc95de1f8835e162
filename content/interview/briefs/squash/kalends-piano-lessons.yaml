stages:
- approach: The splitter divides the rule's count using `countBefore`, which counts actual lessons after skips and additions. It has to count
    on the bare series. Adjusting by the sizes of the exception sets, or changing what `countBefore` means, breaks other cases.
  facts:
  - question: Is `between` inclusive?
    answer: '`between` includes its first moment but not its last.'
    phrasings:
    - Does the end count?
    - Does the start count?
  - question: What if I skip a time with no lesson?
    answer: Skipping a moment when nothing occurs is harmless.
    phrasings:
    - Can I skip a free day?
    - Is an unmatched skip an error?
  - question: Which zone are results in?
    answer: Results are in the schedule's zone.
    phrasings:
    - Is the output UTC?
    - Whose zone is printed?
  followUps:
  - question: Which property would you test?
    answer: For any schedule and split point, the two halves together have exactly the original occurrences.
  - question: Why didn't billing notice?
    answer: One half lost a lesson and the other gained one, so the total stayed the same.
