stages:
- approach: 'Run a saga per trip: book the flight and hotel, in sequence or in parallel, then charge the card. On refusal, cancel whatever was
    booked. Ordering all three at once charges the card too early.'
  facts:
  - question: When may I charge the card?
    answer: Charge the card only after both the flight and the room are booked.
    phrasings:
    - Does the order of services matter?
    - Can I order all three at once?
  - question: Can trips overlap?
    answer: Up to five trips run at the same time.
    phrasings:
    - How many trips run at once?
    - Is it one trip at a time?
  - question: Can I report failure before everything is canceled?
    answer: You may reply `false` first. Five seconds later, none of the trip's orders may hold, and your messages about it must have stopped.
    phrasings:
    - Must the customer wait for cleanup?
    - How long may cleanup take?
- approach: Retry orders with the same key, and fail the trip at one overall deadline. In the background, resolve each uncertain order, then cancel
    until done. Treating an unknown cancellation as done lets a late order stay booked.
  facts:
  - question: How late can a message be?
    answer: The network delays a message by at most 2 seconds.
    phrasings:
    - Is the delay bounded?
    - What's the longest network delay?
  - question: Can a cancellation fail?
    answer: Cancellations can keep failing for any length of time, and the order still holds meanwhile.
    phrasings:
    - Does canceling always work?
    - What does a failed cancellation mean?
  - question: How long can the customer wait?
    answer: Reply within 2 seconds, even if a service doesn't respond.
    phrasings:
    - Can I wait until a service is back?
    - What's the reply deadline?
- approach: Sync the intent before each order, and the result before replying or canceling. After a restart, resume from the log and answer repeats
    with the saved result. A common mistake forgets to resume cleanup for failed trips.
  facts:
  - question: Can it crash again during recovery?
    answer: A crash can come between any two things you do, even during recovery.
    phrasings:
    - Can the constructor be interrupted?
    - When can a crash happen?
  - question: Can a failed trip succeed on a second request?
    answer: Every reply for the same trip must give the same result.
    phrasings:
    - What does a repeated request get?
    - Can a trip's result change?
  - question: Do customers always ask again?
    answer: A customer may ask again at any time, even while the first request is waiting. Some never do.
    phrasings:
    - When can a request repeat?
    - Can two requests for one trip overlap?
  followUps:
  - question: Why not use two-phase commit?
    answer: These companies offer no prepare step. Each commits immediately, so all I can do is compensate.
  - question: What would you change in the hotel's API?
    answer: I'd have it remember cancellations for unknown keys and reject those orders later. Then I could cancel right away.
