stages:
- approach: Get a token, follow the cursor until it's null, and collect open invoices by ID. Common mistakes are stopping at an empty page, trusting
    the estimated total, and printing an edited invoice twice.
  facts:
  - question: Can a page be empty?
    answer: Marigold chooses the size of each page, and a page can be empty.
    phrasings:
    - How big is a page?
    - Are pages always full?
  - question: Can invoices change while I read?
    answer: Someone can add an invoice or edit its memo while you're reading.
    phrasings:
    - Is the list a snapshot?
    - Can new invoices appear?
  - question: Does output order matter?
    answer: Print each open invoice once, in any order.
    phrasings:
    - Should I sort the invoices?
    - Can I print in any order?
- approach: Deduplicate the open invoices, convert each amount exactly to its currency's smallest unit, and charge it once. Common mistakes are
    truncating a floating-point product, assuming two decimal places, and retrying a declined card.
  facts:
  - question: Can I retry a declined card?
    answer: A 402 means the card was declined. Print the invoice as `declined`, and don't try again.
    phrasings:
    - What does 402 mean?
    - What do I print for a decline?
  - question: Which currencies are there?
    answer: Invoices can be in USD, EUR, JPY or KWD.
    phrasings:
    - Is everything in dollars?
    - Are there foreign invoices?
  - question: Does charging mark an invoice paid?
    answer: Marigold updates statuses once a day, so an invoice stays open after you charge it.
    phrasings:
    - When does the status change?
    - Why is it still open?
- approach: 'Retry in one place: refresh the token after a 401, honor `Retry-After`, and back off on server or connection errors. Derive the idempotency
    key from the invoice ID. A random key charges twice after a restart.'
  facts:
  - question: Do files survive a restart?
    answer: Your program can be restarted without any of the files it wrote.
    phrasings:
    - Can I save progress to disk?
    - What's left after a crash?
  - question: How long can an outage last?
    answer: A 503 means an outage, which lasts at most two minutes. Sending more than 15 requests during one gets you blocked.
    phrasings:
    - How many requests can I send in an outage?
    - What does 503 mean?
  - question: Does a 500 mean the charge failed?
    answer: After a 500 or a closed connection, the charge may or may not have gone through.
    phrasings:
    - What if the connection closes?
    - Could the customer have paid anyway?
- approach: Verify the signature on the raw bytes, and check its age. Under a lock, check the charge, ship it, and record success. Remember refunds,
    too. Common mistakes are recording before shipping succeeds and letting simultaneous duplicates both ship.
  facts:
  - question: Do events arrive in order?
    answer: Events can arrive late, more than once, at the same time, and in any order.
    phrasings:
    - Can events repeat?
    - Can two events arrive at once?
  - question: Can I respond before shipping?
    answer: Finish your work on an event before you respond.
    phrasings:
    - Can I ship in the background?
    - When should I respond?
  - question: Can the listener be killed?
    answer: Your program isn't killed in this part, so it can keep everything in memory.
    phrasings:
    - Is memory enough?
    - Does the listener need files?
  followUps:
  - question: What changes with several webhook servers?
    answer: I'd claim each charge in a shared table with a unique key, and track whether its shipment is pending or done.
  - question: What if you crash after shipping but before recording it?
    answer: A redelivered event could ship twice. I'd record the intent first and reconcile uncertain shipments, since the warehouse ignores idempotency
      keys.
