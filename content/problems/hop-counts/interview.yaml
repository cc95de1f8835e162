clarifications:
  - question: What should the entry for the source be?
    answer: The source is 0 hops from itself, even if it has no links.
    phrasings:
      - Is the source part of the result?
      - Does the source count as a hop?
  - question: Can the network have cycles?
    answer: It can have cycles, so there may be several paths to a router. The shortest one counts.
    phrasings:
      - Is the network a tree?
      - Can there be several paths to a router?
  - question: In which order should I return the hops?
    answer: Entry i belongs to router i, so the array has n entries.
    phrasings:
      - Should I sort the result?
      - How long is the result?
  - question: Is the network connected?
    answer: Some routers may be unreachable. Their entries are -1.
    phrasings:
      - Can a router have no links?
      - Can the list of links be empty?
hints:
  - In the first example, which routers are one hop from the source? Which are two hops away?
  - Suppose you know all the routers that are two hops away. How do you find those that are three hops away?
  - If you explore the closest routers first, the first count that you give a router is final. Can the result also tell you which routers you've seen?
  - Build an adjacency list, and run a breadth-first search from the source. Start every entry at -1 except the source, and give each new neighbor one more hop than the router you came from.
followUps:
  - question: How would you return a shortest path to one router?
    answer: When you set a router's hops, also store the router you came from. Follow those links back to the source, and reverse the result.
  - question: What if there are several sources, and you want the hops to the nearest one?
    answer: Give all of them 0 hops, and put them into the queue before the loop. It still takes O(V + E).
signals:
  - Builds an adjacency list with both directions of each link.
  - Runs one search for all routers, and explains why it needs a queue.
  - Sets a router's hop count when it enters the queue.
