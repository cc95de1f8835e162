stages:
- approach: Follow the URL-encoded cursor until it's null, and download each contact for its address. Common mistakes are stopping at a short
    or empty page and sending the cursor's plus sign unencoded.
  facts:
  - question: How big is a page?
    answer: A page has up to four contacts, and any page can be short or empty.
    phrasings:
    - Can a page be empty?
    - Are pages always full?
  - question: Does output order matter?
    answer: Print each contact once, in any order.
    phrasings:
    - Should I sort the contacts?
    - Can I print in any order?
  - question: Can I send requests in parallel?
    answer: Send one request at a time.
    phrasings:
    - Can I use threads for requests?
    - Can downloads overlap?
- approach: Save contacts, their downloaded versions and the latest handled update time. List from that same second, and download only newer versions.
    Common mistakes are adding a second to the checkpoint and using the local clock.
  facts:
  - question: Do I print only the changes?
    answer: Each run prints every contact, with its current address.
    phrasings:
    - What does a second run print?
    - Should I print unchanged contacts?
  - question: Can changes share a timestamp?
    answer: Times are whole seconds, and many changes can share one.
    phrasings:
    - Are update times unique?
    - How precise are the times?
  - question: Do files survive between runs?
    answer: Your working directory starts empty, and each later run finds your files there.
    phrasings:
    - Where can I keep data?
    - Is the directory wiped?
- approach: Ask the list to include deleted contacts, and remove them locally. Treat a download's 404 as a deletion, too. Common mistakes are
    failing on the deletion of an unknown contact and ignoring restored ones.
  facts:
  - question: Can a deleted contact come back?
    answer: A deleted contact can be restored.
    phrasings:
    - Is deletion permanent?
    - Can contacts be restored?
  - question: When can deletions happen?
    answer: A deletion can happen between runs or in the middle of one.
    phrasings:
    - Can one happen during a sync?
    - Are deletions only between runs?
  - question: Does deleting change the version?
    answer: Deleting or restoring a contact raises its version and sets its update time.
    phrasings:
    - Does restoring count as a change?
    - Does deletion set the update time?
- approach: After handling each page, save the contacts and checkpoint together. After a restart or a 410, list again from the saved time, and
    retry 500s. A common mistake is advancing the checkpoint before downloading the page's contacts.
  facts:
  - question: When can I be killed?
    answer: Your program can be killed at any request, and your files survive.
    phrasings:
    - Do files survive a kill?
    - What's left after a crash?
  - question: Can I repeat a download?
    answer: Juniper forgives four repeated downloads for each kill. Failed requests don't count.
    phrasings:
    - How many repeats are allowed?
    - What does Juniper forgive?
  - question: How often can a 500 happen?
    answer: A 500 happens at most twice in a row.
    phrasings:
    - Can errors go on forever?
    - Are server errors bounded?
  followUps:
  - question: Why do you need both a cursor and a timestamp?
    answer: The timestamp never expires, but more contacts can share a second than fit on a page. The cursor gets me through those.
  - question: What would change with millions of contacts?
    answer: I'd use a database, and update each page's contacts and the checkpoint in one transaction.
