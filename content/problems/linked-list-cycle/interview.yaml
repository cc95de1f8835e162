clarifications:
  - question: Can the list be empty?
    answer: The list has up to 10,000 nodes, or 400,000 in the follow-up. It may be empty, and then it has no cycle.
    phrasings:
      - Can head be null?
      - How long can it be?
  - question: Can I modify the list?
    answer: Treat it as read-only. Other code may be using it.
    phrasings:
      - May I mark the nodes I've visited?
      - Can I change the pointers?
  - question: Are the values unique?
    answer: Several nodes can have the same value, so compare the nodes themselves.
    phrasings:
      - Can two nodes have the same value?
      - Can I identify a node by its value?
  - question: Does a cycle always lead back to the head?
    answer: It can start at any node. The last node may even point to itself.
    phrasings:
      - Where can the cycle begin?
      - Is every node part of the cycle?
  - question: How much extra memory can I use?
    answer: Start with whatever is simplest. Then try to solve it with constant space.
    phrasings:
      - Is a hash set OK?
      - Does it have to run in O(1) space?
hints:
  - "Follow the first example: 7, 2, 9, 5, 4, and then 2 again. How do you notice that you're going around in circles?"
  - You come back to a node you've already seen. You could store all nodes in a set. But what if you can't store anything?
  - Think of two runners on a circular track, one of them faster. Keep two pointers, and move one of them a single node and the other one two nodes at a time.
  - This is Floyd's cycle detection, also called the tortoise and the hare. If there's a cycle, the fast pointer catches up with the slow one. If not, it reaches the end.
followUps:
  - question: How would you find the node where the cycle begins?
    answer: When the pointers meet, move one of them back to the head. Then move both one node at a time. They meet again at the start of the cycle.
  - question: How long is the cycle?
    answer: Keep one pointer where they met, and count the steps the other one needs to get back there.
  - question: What if following a pointer is a remote call, as with HTTP redirects?
    answer: Use a hash set. The two pointers make up to three times as many calls, and a call costs far more than a bit of memory. Most HTTP clients simply give up after a fixed number of redirects.
signals:
  - Compares nodes by identity, not by value.
  - Explains why the fast pointer can't jump over the slow one forever.
  - Tests an empty list, a single node, and a node that points to itself.
