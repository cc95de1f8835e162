clarifications:
  - question: Can there be several links between the same two nodes?
    answer: Start with at most one link in each direction. As a follow-up, there can be parallel links with different delays, and even links from a node to itself.
    phrasings:
      - Are the links unique?
      - Can a node have a link to itself?
      - Can there be duplicate edges or self-loops?
  - question: Can a delay be zero or negative?
    answer: A delay can be zero, but never negative.
    phrasings:
      - Are all delays positive?
      - What range do the delays have?
      - Can weights be negative?
  - question: Could the result overflow a 32-bit integer?
    answer: Even in the follow-up, all delays together are at most 1,000,000,000, which fits into 32 bits.
    phrasings:
      - Do I need a long?
      - How large can the total delay get?
  - question: Does a node need time to process the message?
    answer: Only the links take time. A node passes the message on immediately.
    phrasings:
      - Is forwarding instantaneous?
      - Is there a delay at the nodes?
  - question: Do you want to know when each node gets the message?
    answer: Just the time when the last node gets it.
    phrasings:
      - Should I return one number or one per node?
      - Do you need the path?
hints:
  - In the first example, the message reaches node 0 over two different paths. Which one counts?
  - The first arrival counts, so you need the shortest path to every node. How does that give you the final result?
  - The result is the largest of these shortest distances. Now imagine all messages on their way at the same time. Which arrival can't be beaten by any other?
  - Use Dijkstra's algorithm with a min-heap of arrivals. Pop the earliest one, skip it if the node already has the message, and push an arrival for each outgoing link.
followUps:
  - question: Which source would reach all nodes the fastest?
    answer: Run the algorithm from every node and pick the smallest result. For a small, dense network, compute all distances at once with the Floyd-Warshall algorithm.
  - question: What if a node can only use one link at a time?
    answer: Then the order in which it sends matters, and the problem becomes NP-hard. A good heuristic is to serve the neighbor with the longest remaining path first.
  - question: All links have the same delay. What becomes simpler?
    answer: A plain queue already returns the arrivals in order, so breadth-first search is enough. It takes O(V + E) time.
signals:
  - Rephrases the problem as the largest of all shortest paths.
  - Explains why the earliest arrival is final, and why that requires non-negative delays.
  - Skips outdated heap entries.
  - Handles unreachable nodes and uses 64-bit sums.
