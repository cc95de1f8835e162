clarifications:
  - question: Do I have to visit all the towns on one trip?
    answer: Each town is a separate trip from the start, with a full battery.
    phrasings: ["Is the limit shared between the towns?", "Does the limit apply to each destination?"]
  - question: Does a town count if it's exactly at the limit?
    answer: A town that's exactly limit miles away counts.
    phrasings: ["Is the limit inclusive?", "Can I arrive with an empty battery?"]
  - question: Does the starting town count?
    answer: The start always counts, so the result is at least 1.
    phrasings: ["What if the limit is 0?", "Can the answer be 0?"]
  - question: Can I recharge along the way?
    answer: You can't recharge, so the whole route has to fit within the limit.
    phrasings: ["Does the limit apply to each road or to the whole route?", "Does the battery refill in a town?"]
  - question: Are all the towns connected?
    answer: Some towns may have no route from the start, and those don't count.
    phrasings: ["Can a town be unreachable?", "Is the graph connected?"]
hints:
  - In the first example, take the direct road to town 1. Can you still reach town 3? What if you go through town 2 instead?
  - A town counts if its shortest route fits within the limit. In which order should you visit the towns to find those routes?
  - Always continue from the closest town that you haven't visited. Remember that each road works both ways. Is it ever worth going on once you're past the limit?
  - Run Dijkstra's algorithm with each road in both adjacency lists. Push only totals within the limit, and count the distinct towns that you pop.
followUps:
  - question: What if you have to drive back on the same charge?
    answer: The shortest way back is as long as the way there, so run the same search with half the limit, rounded down.
  - question: What if you get many limits for the same start?
    answer: Compute all the distances once, and sort them. Each limit then takes one binary search.
signals:
  - Adds each road in both directions.
  - Explains why the first route to a town may not leave enough range to go on.
  - Counts each town once, and tests a town that's exactly at the limit.
