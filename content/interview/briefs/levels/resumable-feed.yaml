stages:
- approach: Keep entries in posting order, in one collection or a list per feed, and track used IDs globally. Common mistakes are sorting by ID
    and slicing past the end of a feed.
- approach: Parse tags into sets, and scan from newest to oldest for entries that meet every condition. Common mistakes are matching substrings
    and treating the empty query as one empty tag.
- approach: Give each bookmark a position or a set of passed entries, and evaluate its query on every read. Advance only through the last returned
    entry. Common mistakes are advancing to the feed's end and sharing progress between copies.
- approach: Keep a set of passed entries per bookmark, or one sequence number per original feed. Merge in posting order and move the bookmarks,
    too. A list index breaks on deletion, and a single position breaks on merging.
  followUps:
  - question: How would you keep bookmarks small?
    answer: I'd store the last passed sequence number for each original feed. A name reused after a merge gets a new identity.
  - question: How would you speed up tag queries?
    answer: I'd build an inverted index in posting order, scan the rarest required tag, and check the other conditions.
