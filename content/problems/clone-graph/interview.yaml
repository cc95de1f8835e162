clarifications:
  - question: Does the order of the neighbors matter?
    answer: Each copy needs the same neighbors, in any order.
    phrasings:
      - Do I have to keep the neighbors sorted?
      - Does the adjacency list have to look exactly the same?
  - question: Can a node be its own neighbor?
    answer: No edge leads from a node to itself, and there's at most one edge between two nodes.
    phrasings:
      - Are there self-loops?
      - Can two edges connect the same nodes?
  - question: Do the values identify the nodes?
    answer: All values are distinct. Node i has the value i.
    phrasings:
      - Can two nodes have the same value?
      - Can I use the value as a key?
  - question: Can I use recursion?
    answer: Recursion is fine, because the graph has at most 100 nodes.
    phrasings:
      - Could the call stack overflow?
      - How deep can the recursion get?
hints:
  - Copy a graph of two connected nodes by hand. After you've copied node 0 and node 1, node 1 has node 0 as a neighbor. What do you do?
  - You have to use the copy that already exists. How do you find it?
  - Remember the copy of each node when you create it, before you look at its neighbors.
  - Traverse the graph with a depth-first or breadth-first search, and keep a hash map from each node to its copy. The map also tells you which nodes you've visited.
followUps:
  - question: What changes if the graph is directed?
    answer: Nothing. The copy follows the edges in the same direction. But you only copy nodes that you can reach from the given one.
  - question: The graph doesn't fit into memory. How would you copy it from one database to another?
    answer: Copy the nodes first, in batches, and store which new ID belongs to which old one. Then copy the edges and translate both ends. You don't need a traversal if you can list all nodes and edges.
signals:
  - Stores the copy in the map before visiting the neighbors.
  - Uses one map for both the copies and the visited nodes.
  - Handles the empty graph.
