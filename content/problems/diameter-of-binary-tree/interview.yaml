clarifications:
  - question: Can a server update both children and its parent at the same time?
    answer: It updates all its neighbors at once, within the same second.
    phrasings:
      - Are messages sent in parallel?
      - Does it send one message per second?
      - How long does it take to tell two children?
  - question: Do nodes know their parent?
    answer: Servers can reach their parent, but the TreeNode you get only has a value and its two children.
    phrasings:
      - Is there a parent pointer?
      - Can I walk up the tree?
      - What fields does a node have?
  - question: Do the values matter?
    answer: Values are just labels, and they may repeat. They don't affect the result.
    phrasings:
      - Are the values unique?
      - Is it a binary search tree?
      - Can I use the values as keys?
  - question: How deep can the tree get?
    answer: In the worst case, it's a chain of 10,000 servers, or 100,000 in the follow-up.
    phrasings:
      - Is the tree balanced?
      - Can I use recursion?
hints:
  - In the second example, start at server 5. Which server is the last one to get the update, and which path does the update take?
  - The time from one server to another is the number of edges between them. So which path in the tree are you looking for?
  - Every path goes up to a highest node and then down again. If you know the heights of both subtrees of that node, how long can the path be?
  - Use a postorder traversal. Compute the height of each subtree, and keep the maximum of left height plus right height over all nodes.
followUps:
  - question: You can choose the server that gets the configuration first. How long does it take then?
    answer: Start in the middle of the longest path. If that path has d edges, it takes d / 2 seconds, rounded up. No other server is farther away, or the longest path would be longer.
  - question: Some connections are slower than others. What changes?
    answer: Compute heights in seconds instead of edges. The height of a node is the maximum over its children of the child's height plus the time of the connection. The rest stays the same.
  - question: What if a server can have any number of children?
    answer: At each node, add up its two largest heights, counted from the node itself. You can find them in one pass over the children, without sorting.
signals:
  - Translates the story into the longest path between two nodes.
  - Doesn't assume that the longest path goes through the root.
  - Keeps the height that a call returns apart from the maximum it updates.
