clarifications:
  - question: Can I just swap the values, or do I have to relink the nodes?
    answer: Please relink the nodes. In a real system, they could be large, or other code could point to them.
    phrasings:
      - May I copy the values?
      - Do the nodes themselves have to move?
  - question: How much extra memory can I use?
    answer: Start with a buffer if you like. Then try to do it with constant space, for any k.
    phrasings:
      - Is O(k) space OK?
      - Can I use recursion?
  - question: Can k be larger than the list?
    answer: k is at most the number of nodes, so there's at least one complete group.
    phrasings:
      - What if k is too large?
      - Is there at least one full group?
  - question: Do I know the length of the list?
    answer: You only get the head. You can count the nodes if that helps.
    phrasings:
      - Is the size given?
      - Can I make an extra pass?
hints:
  - Draw 1, 2, 3, 4 with k = 2. Which pointers change, apart from those inside the groups?
  - You can't undo a reversal cheaply. What do you have to check before you touch a group?
  - Walk k nodes ahead first. Then remember the node before the group, the first and last node of the group, and the node after it.
  - Use in-place linked list reversal with a dummy node in front of the head. Reverse one group at a time, and connect both of its ends.
followUps:
  - question: What if the incomplete group at the end should be reversed too?
    answer: That's easier. You don't have to look ahead, so just reverse up to k nodes until you reach the end of the list.
  - question: What if you count the groups from the end, so that the incomplete one comes first?
    answer: Count the nodes, skip the first n % k of them, and continue as before.
  - question: How would you reverse only every other group?
    answer: After each reversed group, move k nodes forward without changing anything. The last of them is the node before the next group.
signals:
  - Checks that a group is complete before changing any pointers.
  - Names the nodes around a group and says which pointers change.
  - Tests k = 1, exactly k nodes, k + 1 nodes, and k larger than the list.
