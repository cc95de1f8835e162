clarifications:
  - question: Can there be several edges between the same two nodes?
    answer: There may be parallel edges. As a follow-up, there may even be edges from a node to itself.
    phrasings:
      - Are there parallel edges or self-loops?
      - Is the graph simple?
  - question: Do you need the chosen edges, or just the total?
    answer: Just the total, so it doesn't matter which of several cheapest trees you find.
    phrasings:
      - Should I return the tree?
      - What if several trees have the same price?
  - question: How many nodes and edges are there?
    answer: There are up to 10,000 nodes and 10,000 edges, or 100,000 and 200,000 in the follow-up. The follow-up also allows a single node. Then the total is 0, because its spanning tree has no edges.
    phrasings:
      - How large is the graph?
      - Can there be a single node?
      - Can the list of edges be empty?
  - question: Does the total fit into 32 bits?
    answer: It does at first. In the follow-up, even two prices can exceed 32 bits, so use a 64-bit integer.
    phrasings:
      - Could the sum overflow?
      - Do I need a long?
  - question: Is the graph connected?
    answer: The graph may be disconnected. Then there's no spanning tree, so return -1.
    phrasings:
      - Can I reach every node?
      - What do I return if there is no solution?
hints:
  - In the first example, which edge would you rent first? Is there any situation in which you'd regret it?
  - Split the nodes into two groups in any way. The tree has to cross from one to the other. Why is it safe to use the cheapest edge that does?
  - So go through the edges from cheapest to most expensive, and skip any that would close a cycle. How can you check that quickly?
  - Use Kruskal's algorithm with union-find. An edge closes a cycle if both of its ends are already in the same component. Prim's algorithm with a heap works just as well.
followUps:
  - question: The edges don't fit in memory, but the nodes do. What now?
    answer: Sort the edges on disk and stream them through Kruskal's algorithm, which only keeps the union-find structure in memory. You can also process the edges in batches. After each batch, keep only the edges of a minimum spanning forest, because an edge that's left out once is never needed later.
  - question: After you've built the tree, a carrier offers one more line. Do you start over?
    answer: No. Together with the tree, the new edge forms exactly one cycle. Remove the most expensive edge on that cycle, which may be the new one. That takes O(V) time.
  - question: Would you really build a network like this?
    answer: Not as is, because a single failure splits a tree. Real networks need two independent paths between any two sites. The cheapest network of that kind is NP-hard to find, so you'd start from a good solution and improve it.
signals:
  - Justifies the greedy choice with the cut property, not just with examples.
  - Detects a disconnected graph by counting the edges of the tree.
  - Can compare Kruskal and Prim.
  - Uses 64-bit totals, and doesn't subtract prices to compare them.
