stages:
- approach: Keep orders in a map, with an increasing counter for IDs and ties. Sort descending by time and counter. Common mistakes are deriving
    IDs from the number of orders and comparing them as text.
  facts:
  - question: Can I reuse an ID?
    answer: Never reuse an ID, even after its order is deleted.
    phrasings:
    - Are deleted IDs free again?
    - Must IDs be unique forever?
  - question: Do orders arrive in time order?
    answer: Orders arrive in any order, and many have the same time.
    phrasings:
    - Are times unique?
    - Can orders arrive late?
  - question: Can a body be invalid?
    answer: Request bodies are always valid.
    phrasings:
    - Should I validate the JSON?
    - Can fields be missing?
- approach: Decode and validate the query, apply every filter, and sort by the field and creation number. A descending sort reverses both. Common
    mistakes are decoding before splitting the query and leaving ties ascending.
  facts:
  - question: Are the time bounds inclusive?
    answer: '`from` includes its time, and `before` excludes it.'
    phrasings:
    - Does `before` include its time?
    - Does `from` include its time?
  - question: What if nothing matches?
    answer: If nothing matches, return 200 with an empty `data` list.
    phrasings:
    - Is no match a 404?
    - Can the list be empty?
  - question: Can a parameter be empty?
    answer: Every parameter is optional, and none is ever sent with an empty value.
    phrasings:
    - What about blank values?
    - Are parameters required?
- approach: 'Use keyset pagination: put the last order''s sort value and creation number in the cursor, and return what follows that pair. Offsets
    skip or repeat after changes, a time alone fails on ties, and looking up an ID fails after deletion.'
  facts:
  - question: Must new orders appear?
    answer: An order created while the client is paging can appear once or not at all.
    phrasings:
    - What about orders created between pages?
    - Can I omit a new order?
  - question: Can filters change between pages?
    answer: The client sends your cursor unchanged, with the same filters, sort and limit.
    phrasings:
    - Can the sort change?
    - What comes with the cursor?
  - question: Can a page be short?
    answer: Every page has exactly `limit` orders, except the last, which can have fewer or none.
    phrasings:
    - Can the last page be empty?
    - Must pages be full?
- approach: Use a version per order as its ETag, increasing it only on real changes. Save orders, versions and the ID counter before responding.
    A common mistake is rebuilding the counter from the remaining orders, which reuses deleted IDs.
  facts:
  - question: What if the status is unchanged?
    answer: With a matching `If-Match`, setting the same status returns 200 with the same ETag.
    phrasings:
    - Does a no-op change the ETag?
    - Can I set the same status?
  - question: Are status transitions restricted?
    answer: The new status is paid, shipped or canceled, and it can follow any status.
    phrasings:
    - Can a canceled order be paid?
    - Which statuses can be set?
  - question: Must cursors survive a restart?
    answer: Confirmed changes, ETags and cursors all have to survive a restart, and IDs still can't be reused.
    phrasings:
    - Do old ETags still work?
    - What has to survive a restart?
  followUps:
  - question: How would you page through millions of orders?
    answer: I'd index the sort field and creation number together, and seek straight past the cursor's pair.
  - question: How would updates work across several servers?
    answer: I'd use one conditional database update that matches the expected version and increments it. A version mismatch returns 412.
