stages:
- approach: Excludes match raw prefixes, and the scan stops at the first read error. Match whole segments from the root, report unreadable files,
    and suppress deletions after failures. Merely skipping a locked file deletes its backup.
  facts:
  - question: Do excludes apply at any depth?
    answer: An exclude is a path from the top of the folder.
    phrasings:
    - Do they work like gitignore?
    - Where does an exclude start?
  - question: Are excluded files deleted from the server?
    answer: Excluded files are never read, sent, or deleted.
    phrasings:
    - What happens to their backups?
    - May I read excluded files?
  - question: What if a side can't be listed?
    answer: If either side can't be listed, `Run` returns the error and changes nothing.
    phrasings:
    - Is a listing error fatal?
    - Can I continue without a listing?
  hints:
  - Exclude `build`, and try `builder.go` and `src/build/main.go`. Then lock one file.
  - Where does a name end? How does a skipped file differ from a deleted one?
  - Match whole segments from the root. Report read failures, keep going, and delete nothing in that run.
- approach: Index server paths by hash, leaving out those this run overwrites. Copy where possible, and delete last. Common mistakes are copying
    from an overwritten path and swallowing a copy error, which deletes the only backup.
  facts:
  - question: Can a copy fail?
    answer: A copy can fail like an upload. The file is reported as failed, and that run deletes nothing.
    phrasings:
    - What happens after a failed copy?
    - Is copying always safe?
  - question: Is this only for renames?
    answer: Avoid the upload whenever the server already has that content under a path this run doesn't overwrite.
    phrasings:
    - What about duplicates?
    - When must I avoid an upload?
  - question: Can two files swap names?
    answer: Files can swap names, and an old name can get new content.
    phrasings:
    - Can an old name be reused?
    - What about rotated logs?
  hints:
  - Rename `app.log` to `app.log.1`, and create a new `app.log`.
  - Which server paths keep their content until all files are sent?
  - Index the paths you won't overwrite by hash, copy from them, and delete last.
- approach: Cache each path's hash with its size and modification time, and treat any difference as a miss. Still compare with the server. Common
    mistakes are noticing only newer times and leaving the path out of the key.
  facts:
  - question: Can modification times go backward?
    answer: Modification times can go backward, and many files can share one.
    phrasings:
    - Are times unique?
    - What about restored files?
  - question: Can the server change between runs?
    answer: Somebody may change the server between runs, and a successful run must repair that.
    phrasings:
    - Are we the only writer?
    - Must I repair server changes?
  - question: May I reread an unchanged file?
    answer: While its size and modification time both stay the same, read a file again only to upload it.
    phrasings:
    - Does uploading count as rereading?
    - When is a file unchanged?
  hints:
  - Run twice without changes, and count the reads.
  - What does the second run compute that the first already knew?
  - Cache hashes by path, and reuse one only if both size and time are equal.
  followUps:
  - question: Which changes can this miss?
    answer: Edits that keep both size and time. An occasional full scan would catch them.
  - question: How would you handle small edits to huge files?
    answer: I'd split files into content-defined chunks, and upload only those the server lacks.
