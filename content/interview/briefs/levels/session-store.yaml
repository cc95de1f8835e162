stages:
- approach: Use a map from each session to a map of its fields, and treat an unknown session as empty. A common mistake is returning the new value
    from a write instead of the replaced one.
- approach: Scan, filter by prefix, and sort by name. One method matches field names, and the other matches values. A common mistake is letting
    the empty prefix match a session that lacks the field.
- approach: Store a deadline with each value, and route all access through one lookup that drops expired fields. Counting down also works. Common
    mistakes are reviving expired fields and letting a new field inherit an old deadline.
- approach: Copy the live fields when saving, and copy again when restoring. Store remaining lifetimes, or shift deadlines by the elapsed time.
    Common mistakes are sharing inner maps with the backup and comparing deadlines in `changedSince`.
  followUps:
  - question: How would you free expired fields that nobody reads?
    answer: I'd sweep a heap of deadlines in the background, ignoring entries whose deadline has changed.
  - question: How would you make backups cheaper?
    answer: I'd use copy-on-write, so backups share unchanged sessions with the store.
