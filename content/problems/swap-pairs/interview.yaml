clarifications:
  - question: May I swap the values instead of the nodes?
    answer: Relink the nodes. Imagine that each one holds a large record, or that other code has references to it.
    phrasings:
      - Can I just exchange the digits?
      - Do the nodes themselves have to move?
  - question: Can the list be empty?
    answer: The list may be empty or have a single node. Return it unchanged.
    phrasings:
      - Can head be null?
      - What's the minimum length?
  - question: Do the pairs overlap?
    answer: Each node belongs to at most one pair.
    phrasings:
      - Do I swap the second node again with the third?
      - Are the pairs disjoint?
  - question: How long can the list get?
    answer: The list has up to 100 nodes. In the follow-up, it can have 400,000, so think about recursion depth.
    phrasings:
      - Can I use recursion?
      - How many nodes are there?
  - question: How much extra memory can I use?
    answer: O(n) extra space is fine to begin with. Then try to do it in O(1).
    phrasings:
      - Does it have to be constant space?
      - Can I store the nodes in an array?
hints:
  - Draw two neighboring nodes, the node before them, and the node after them. Which pointers have to change?
  - Three next pointers change. One of them belongs to the node before the pair. What can you do about the first pair, which has no such node?
  - Put a dummy node in front of the head. After a swap, which node comes right before the next pair?
  - Go through the list with a pointer to the node before the current pair. Name both nodes of the pair, change the three pointers, and move on to the node that is now second.
followUps:
  - question: How would you write it recursively, and what does that cost?
    answer: Swap the first two nodes, and link the second one to the result for the rest. The code is shorter, but it needs one stack frame per pair, which is too much for a long list.
  - question: What if you have to reverse groups of k nodes instead of pairs?
    answer: Check that there are k nodes left, reverse the links inside the group, and connect both of its ends. Pairs are the special case k = 2.
  - question: The digits arrive as a stream. Can you swap them without a list?
    answer: Yes. Hold back one digit until the next one arrives, and then output both in reverse order. If a single digit is left at the end, output it as it is.
signals:
  - Draws the pointers before writing code.
  - Uses a dummy node, so the first pair isn't a special case.
  - Covers an odd number of nodes with the loop condition.
