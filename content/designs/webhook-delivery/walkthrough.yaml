# Practice for the debrief. The answers are shuffled.
questions:
  - id: delivered
    ask: When do you mark an event as delivered?
    right: After a 2xx response
    wrong:
      - {say: "Just before the call, to avoid duplicates", reply: "A crash in between loses the event."}
      - {say: "Once the request is sent", reply: "Their server can crash before it handles the request."}
      - {say: "After any HTTP response", reply: "A 503 means that they didn't handle it."}
  - id: waiting
    ask: The next attempt is due in an hour. Where does the event wait?
    right: In storage, with the time that it's due
    wrong:
      - {say: "In a sender's thread that sleeps", reply: "A few failing merchants would use up every thread."}
      - {say: "In a timer in the sender's memory", reply: "The next deployment would lose it."}
      - {say: "At the front of the shared queue", reply: "Everything behind it would wait an hour, too."}
  - id: isolate
    ask: One endpoint hangs for hours. What protects the others?
    right: A limit on its open calls
    wrong:
      - {say: "A timeout on each call", reply: "At 100 events a second, a 10-second timeout still ties up 1,000 connections."}
      - {say: "More retries for its events", reply: "Each retry ties up a connection again."}
      - {say: "One circuit breaker for all endpoints", reply: "If it opens, healthy merchants get nothing either."}
  - id: order
    ask: “Invoice paid” arrives before “invoice created”. How does the merchant keep the right state?
    right: They compare the invoice's version
    wrong:
      - {say: "They apply events as they arrive", reply: "The paid invoice would become unpaid again."}
      - {say: "They compare the times of sending", reply: "A retry of an old event is sent later than a new one."}
      - {say: "They skip the event IDs that they've seen", reply: "That catches duplicates, but these are two different events."}
  - id: signature
    ask: What does the signature cover?
    right: The raw body and a timestamp
    wrong:
      - {say: "The event's ID and its type", reply: "Somebody could change the amount, and keep the signature."}
      - {say: "The merchant's ID and their URL", reply: "It would be the same for every event, like a password."}
      - {say: "The body, after parsing and reformatting it", reply: "Two JSON libraries can produce different bytes, and an old request could be replayed forever."}
  - id: address
    ask: When do you check that a URL doesn't lead into our own network?
    right: On every connection, after resolving it
    wrong:
      - {say: "Once, when the merchant registers it", reply: "They can change its DNS record afterward."}
      - {say: "On every call, by reading the host name", reply: "A public name can resolve to a private address."}
      - {say: "Every night, for all of the endpoints", reply: "A DNS record can change in seconds."}
