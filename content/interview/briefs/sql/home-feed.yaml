stages:
- approach: Index posts by author, time and ID. Fetch one page per followed author with a lateral join, then sort and limit those rows. A plain
    join or a window still reads all of those authors' posts.
  facts:
  - question: How many authors can a reader follow?
    answer: A reader follows at most 20 authors, and the page size is from 1 to 20.
    phrasings:
    - How large is a page?
    - What are the limits?
  - question: Do IDs follow time order?
    answer: A later row can have a lower ID.
    phrasings:
    - Is a higher ID always newer?
    - Are IDs chronological?
  - question: How is speed measured?
    answer: We measure how many rows and pages your query touches, not how long it takes.
    phrasings:
    - Is my query timed?
    - What counts as fast?
  followUps:
  - question: What if a reader follows 5,000 authors?
    answer: Store each feed and fan out on write. Merge in very popular authors at read time.
  - question: Why is one page per author enough?
    answer: Any older post already has a full page of that author's posts ahead of it.
