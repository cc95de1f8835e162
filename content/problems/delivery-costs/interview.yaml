clarifications:
  - question: Can I drive a road in both directions?
    answer: Each road is one-way. The way back, if there is one, has its own entry and its own cost.
    phrasings: ["Is the graph directed?", "Are the roads two-way?"]
  - question: Can a cost be zero or negative?
    answer: Every cost is between 1 and 1,000.
    phrasings: ["Are all weights positive?", "What range do the tolls have?"]
  - question: What should I return for the starting town?
    answer: Its cost is 0, because you're already there.
    phrasings: ["Is the start part of the result?", "What does it cost to reach the start?"]
  - question: Can the roads form a cycle?
    answer: The roads can form cycles, but no road leads from a town to itself.
    phrasings: ["Is the graph acyclic?", "Are there self-loops?"]
hints:
  - In the first example, the roads from town 0 offer town 1 for 7 and town 2 for 2. Which of those costs can you already be sure of?
  - Every road costs something, so no detour can beat the cheapest offer. Which new offers can you make once you accept it?
  - A town may get several offers, and only its cheapest one counts. Which data structure always gives you the cheapest offer that's left?
  - Use Dijkstra's algorithm with a min-heap of totals and towns. Pop an offer and skip it if the town already has a cost. Otherwise, record it and push an offer for each outgoing road.
followUps:
  - question: What if you only need the cost of one town?
    answer: Return as soon as you pop that town for the first time. Its cost is final at that point.
  - question: What if you need the cost from every town back to the start?
    answer: Reverse every road, and run the same search from the start.
signals:
  - Records a cost when the town is popped, or updates it whenever a cheaper route turns up.
  - Orders the heap by the total from the start.
  - Explains why the search relies on costs that aren't negative.
