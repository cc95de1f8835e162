# Practice for the debrief. The answers are shuffled.
questions:
  - id: limit
    ask: Which limit best keeps one customer from filling the GPUs?
    right: Their calls in progress, and their tokens
    wrong:
      - say: Their requests in each second
        reply: One request can hold a slot a hundred times as long as another.
      - say: Their total spending in each calendar month
        reply: They could spend it all in one hour.
      - say: The size of each request's body
        reply: A short prompt can ask for a very long answer.
  - id: stuck
    ask: In production, how do you tell a stuck call from a long answer?
    right: Time the gaps between tokens
    wrong:
      - say: Time the answer from start to finish
        reply: A limit that spares long answers notices stuck ones late.
      - say: Ping the server's health endpoint
        reply: The server can be healthy while one call is stuck.
      - say: Check that the connection is still open
        reply: A stuck call keeps its connection open.
  - id: route
    ask: Which GPU server gets the next prompt?
    right: The one with the fewest calls in progress
    wrong:
      - say: The next one in round-robin order
        reply: Answers vary so much that it may be full while another is idle.
      - say: The one that the customer's ID hashes to
        reply: Your largest customer would overload one server.
      - say: The one with the lowest CPU usage
        reply: The work is on the GPU, so the CPU says little about free slots.
  - id: cap
    ask: When do you take a request's cost out of a spending cap?
    right: Reserve the maximum first, then settle
    wrong:
      - say: At the end, when the exact cost is known
        reply: Hundreds of streams can start before the first one is counted.
      - say: At the start, using the average request's cost
        reply: Long answers would be undercharged, and short ones overcharged.
      - say: Every night, from the usage log
        reply: A leaked key could spend all day.
  - id: retry
    ask: A server dies after streaming half an answer. What does the gateway do?
    right: End the stream with an error event
    wrong:
      - say: Rerun it, and skip the tokens already sent
        reply: The new answer can differ, so the halves wouldn't fit together.
      - say: Change the response's status to 503
        reply: The status went out before the first token.
      - say: Close the stream as if it were done
        reply: The client would take half an answer for the whole.
  - id: overload
    ask: For an hour, twice as many chats arrive as the GPUs can answer. What helps?
    right: Rejecting the excess right away
    wrong:
      - say: Queuing them until slots free up
        reply: The queue grows all hour, and clients leave before their turn.
      - say: Retrying on other servers
        reply: Those are full too, and retries add load.
      - say: Adding gateway servers
        reply: The gateway isn't what ran out.
