stages:
- approach: Expired holds still block seats, and repeated purchases charge again. Ignore expired unsold holds, and return an existing ticket first.
    Checking only the time resells sold seats, and storing the ticket before charging gives seats away.
  facts:
  - question: How long does a hold last?
    answer: A hold expires after exactly ten minutes, and can't be bought from that moment.
    phrasings:
    - Can I buy at exactly ten minutes?
    - When does a hold expire?
  - question: What if the card is declined?
    answer: After a decline, the customer can try again until the hold expires.
    phrasings:
    - Can the customer try again?
    - Does a decline end the hold?
  - question: Can a hold be partial?
    answer: A hold gets all of its seats, or none.
    phrasings:
    - What if one seat is taken?
    - Is holding all or nothing?
  hints:
  - Hold a seat and wait ten minutes. Then buy another hold twice.
  - Which holds should still block a seat? What should the second purchase return?
  - Ignore expired holds unless they're sold. Return an existing ticket first, and store new ones only after charging.
- approach: Scan rows from the stage, left to right, resetting the run at taken seats and the aisle. Pass the first full run to the existing hold
    logic. Common mistakes are crossing the aisle and missing the last seat.
  facts:
  - question: Can a group span the aisle?
    answer: Seats on different sides of the aisle aren't next to each other.
    phrasings:
    - Are seats across the aisle adjacent?
    - Does the aisle matter?
  - question: Which seats are best?
    answer: Choose the row closest to the stage that fits the group, and the leftmost block in it.
    phrasings:
    - Should I prefer the center?
    - How do I break ties?
  - question: How are seats numbered?
    answer: Rows and seats count from 1.
    phrasings:
    - Is there a row zero?
    - Do numbers start at one?
  hints:
  - Seat three people when only the last three seats of a row are free.
  - What interrupts a run of adjacent seats?
  - Scan each row, and restart the run at a taken seat or the aisle.
- approach: Index holds by ID and by seat, overwriting a seat's expired hold, and guard whole operations with a lock. Concurrent maps alone leave
    a race between checking seats and holding them.
  facts:
  - question: How large is the stadium?
    answer: The stadium has 100,000 seats.
    phrasings:
    - How many seats are there?
    - What size should I expect?
  - question: Can calls overlap?
    answer: Many threads call the same `BoxOffice` at once.
    phrasings:
    - Is there one box office?
    - Can two fans ask at once?
  - question: How late can a purchase repeat?
    answer: A purchase can repeat much later. The customer pays once and gets the same ticket.
    phrasings:
    - Can I forget sold holds?
    - What does a repeated buy return?
  hints:
  - Trace two threads that want the same seat.
  - Which lookups scan every hold, and which steps must happen together?
  - Index holds by id and seat, and lock around each whole operation.
  followUps:
  - question: What if charging a card takes seconds?
    answer: I'd mark the hold as paying so it can't expire, charge outside the lock, and then record the outcome.
  - question: How would you lock more finely?
    answer: I'd lock per row, taking several locks in a fixed order to avoid deadlock.
