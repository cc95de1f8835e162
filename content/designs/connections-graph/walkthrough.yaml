# Practice for the debrief. The answers are shuffled.
questions:
  - id: three
    ask: Two members aren't within two steps. Which test shows that they're three apart?
    right: One's second degree overlaps the other's first
    wrong:
      - say: Their lists of direct connections overlap
        reply: That would make them two steps apart.
      - say: Their sets of second-degree connections overlap
        reply: That's also true at four steps.
      - say: Both have a connection on the same shard
        reply: Sharing a shard says nothing about who knows whom.
  - id: side
    ask: A member with 150 connections views one with 30,000. Nothing is cached. Whom do you expand by two steps?
    right: The one with 150 connections
    wrong:
      - say: The one with 30,000 connections
        reply: That reads 200 times as many lists for the same answer.
      - say: Both of them, to meet in the middle
        reply: One side is enough for three steps, and the other is very expensive.
      - say: Whoever has the lower member ID
        reply: Half the time, that's the expensive one.
  - id: batch
    ask: You need 200 lists from 20 shards. How do you fetch them?
    right: One batch for each shard, all in parallel
    wrong:
      - say: One call for each list, all in parallel
        reply: That's ten times as many calls, and you wait for the slowest.
      - say: One batch for each shard, one after another
        reply: Twenty calls of 20 ms take twice the latency target.
      - say: All lists from the viewer's own shard
        reply: It only holds about ten of them.
  - id: partial
    ask: One shard hasn't answered, and the others show no shared connection. What do you know?
    right: Nothing final, so ask a replica
    wrong:
      - say: They're at least three steps apart
        reply: The shared connection may be on that shard.
      - say: They're probably strangers, so cache that
        reply: You'd keep a possibly wrong answer for an hour.
      - say: They aren't in each other's network at all
        reply: Even a complete answer would only rule out two steps.
  - id: cache
    ask: What's most useful to cache?
    right: Each active viewer's second-degree connections
    wrong:
      - say: The distance of each pair that was looked up
        reply: People rarely view the same profile again.
      - say: Every member's third-degree connections
        reply: That's millions of IDs for each of 900 million members.
      - say: The distances between all pairs of members
        reply: There are about 400 quadrillion pairs.
  - id: block
    ask: A member blocks someone. How does that take effect at once?
    right: Check the current blocks on every lookup
    wrong:
      - say: Let the cached networks expire
        reply: That can take an hour.
      - say: Flush the whole cache for each block
        reply: The cache would always be empty.
      - say: Remove the connection between them
        reply: They may still be two steps apart, through someone else.
