clarifications:
  - question: Can the graph have cycles?
    answer: The graph can have any number of cycles.
    phrasings:
      - Is the graph a tree?
      - Can there be several paths between two nodes?
  - question: Can the source and the destination be the same node?
    answer: They can be the same node, and then you return true.
    phrasings:
      - Does a path without edges count?
      - What if I start at the destination?
  - question: Does the path have to be the shortest?
    answer: Any path counts. You only report whether one exists.
    phrasings:
      - Should I return the path?
      - Does the length of the path matter?
  - question: Does every node have an edge?
    answer: Some nodes may have no edges, including the source and the destination.
    phrasings:
      - Can the list of edges be empty?
      - Can a node be isolated?
hints:
  - In the first example, which nodes are one edge away from node 0? Where can you go from those?
  - You keep asking for the neighbors of a node. How can you store the edges so that you can look those up?
  - Nodes 0, 1, and 2 form a cycle. What do you have to remember so that you don't go around it forever?
  - Build an adjacency list with each edge in both directions. Run a depth-first search from the source, mark each node you find, and check whether the destination is marked.
followUps:
  - question: How would you return the path itself?
    answer: When you mark a node, store the node you came from. Follow those links back from the destination, and reverse the result.
  - question: What if you get thousands of queries for the same graph?
    answer: Search each connected component once, and label its nodes with the same number. Then each query compares two labels in O(1).
signals:
  - Adds each edge to the adjacency list in both directions.
  - Marks each node once, and never unmarks it.
  - Handles a source that is also the destination.
