stages:
- approach: Use a flat map from each path to its owner and size, and check both paths before renaming. A common mistake is building a folder tree
    that forbids a file and a folder with the same name.
- approach: Scan for paths that start with the folder plus a slash, and sort by descending size, then by path. A common mistake is omitting the
    slash, which also matches folders with longer names.
- approach: Compute usage from the files, or keep running totals, and check the resulting usage before applying a change. Common mistakes are
    leaving a handover half done and charging again for files the user already owns.
- approach: Give each content an identity, and sum a user's distinct contents across the drive and the trash. Try changes on a copy, or use reference
    counts. Common mistakes are mutating shared content and freeing space another copy still uses.
  followUps:
  - question: How would you make quota checks fast?
    answer: I'd keep reference counts per user and content, and update the user's total only when a count reaches or leaves zero.
  - question: When can you delete the stored bytes?
    answer: I can delete them once no user's file refers to that content, on the drive or in the trash.
