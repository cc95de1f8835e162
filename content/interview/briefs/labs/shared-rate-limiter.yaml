stages:
- approach: Keep a sliding window log of each user's allowed requests, and allow one when fewer than ten remain in the last second. Fixed windows
    and ten-token buckets both let too many through.
  facts:
  - question: Do refused requests count?
    answer: Only allowed requests count toward the limit.
    phrasings:
    - Does a refusal use quota?
    - Which requests count?
  - question: When does a second start?
    answer: A user may get at most ten requests through in any span shorter than 1,000 milliseconds, whenever it starts.
    phrasings:
    - Is it per clock second?
    - What exactly is the limit?
  - question: Is the limit per user?
    answer: Each `user` has their own limit. `client` is only the reply address.
    phrasings:
    - Do users share it?
    - Does client identify the user?
- approach: Forward requests to one deciding server, or one owner per user, which checks and counts in one step using its own time. Gossiped counts
    race, and fixed shares refuse too much on a single server.
  facts:
  - question: Do the clocks agree?
    answer: All servers' clocks show the same time.
    phrasings:
    - Is there clock skew?
    - Do servers see different times?
  - question: How late can a message be?
    answer: The network delays a message by at most 2 seconds.
    phrasings:
    - Is the delay bounded?
    - What's the longest network delay?
  - question: Is traffic spread evenly?
    answer: A user's requests may all reach one server, or all three in the same millisecond.
    phrasings:
    - Does a user stick to one server?
    - Can requests be simultaneous?
- approach: Split the limit into shares of four, three, and three. When yours runs out, borrow for that request from one peer at a time, with
    a timeout. Switching modes on a detected partition risks exceeding the limit.
  facts:
  - question: Must a server respond while it's cut off?
    answer: Every running server must respond within half a second, even if it can't reach the others.
    phrasings:
    - Can I wait for the network to heal?
    - How fast must I reply?
  - question: Does the limit hold during a split?
    answer: The limit of ten covers all servers together, even as the network splits or heals.
    phrasings:
    - Does each side get ten?
    - May I exceed it while healing?
  - question: How can the network split?
    answer: One server may be cut off from the other two, or all three from each other.
    phrasings:
    - Can all three be isolated?
    - Is there always a majority?
  followUps:
  - question: What if the limit were 10,000 an hour?
    answer: I'd keep a counter per minute and sum the last 61. That's slightly strict, but uses little memory.
  - question: How would you build this on Redis?
    answer: I'd keep a sorted set of request IDs per user, scored by time, and trim, count, and add in one atomic script.
