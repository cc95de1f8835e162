clarifications:
  - question: Can the list be empty?
    answer: There are 1 to 100 nodes. As a follow-up, there may be 200,000, or none. Return null for an empty list.
    phrasings:
      - Can head be null?
      - How long can it be?
  - question: Do I know the length of the list?
    answer: The length isn't stored anywhere, but you can count the nodes.
    phrasings:
      - Is there a size field?
      - Do I have to count the nodes myself?
  - question: Do you mean the middle by position or by value?
    answer: By position. The values don't matter.
    phrasings:
      - Are the values sorted?
      - Is it the median?
  - question: May I go through the list twice?
    answer: Two passes are fine to start with. Can you also do it in one?
    phrasings:
      - Does it have to be a single pass?
      - Can I read the list only once?
hints:
  - How would you find the middle if you knew the length of the list?
  - You can count the nodes first, and then walk half of the way. To do it in one pass, think of two runners. Where's the slow one when the fast one arrives?
  - Move one pointer by one node and the other by two. What has to be true before the fast one can take another two steps?
  - Use slow and fast pointers. Continue while the fast pointer is on a node that has a successor. Then the slow pointer is on the middle node.
followUps:
  - question: How do you return the first of two middle nodes instead?
    answer: Stop one step earlier, while the fast pointer still has two nodes ahead of it. You also need a check for the empty list.
  - question: How do you split the list there?
    answer: Keep a reference to the node before the slow pointer, and set its next pointer to null.
  - question: How do you find the node one third of the way through the list?
    answer: Move the fast pointer three nodes at a time. If the fraction isn't known in advance, count the nodes first.
signals:
  - Asks which of the two middle nodes to return.
  - Tests the loop condition with zero, one, two, and three nodes.
  - Knows that two pointers save a second loop but don't follow fewer links.
