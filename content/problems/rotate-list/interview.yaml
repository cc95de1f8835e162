clarifications:
  - question: How large can k get?
    answer: k can be as large as two billion, while the list has at most 500 nodes, or 200,000 in the follow-up.
    phrasings:
      - What's the range of k?
      - Can I simulate every step?
  - question: What should I return for an empty list?
    answer: Return an empty list, no matter what k is.
    phrasings:
      - Can head be null?
      - Is there at least one node?
  - question: Can k be negative?
    answer: k is zero or positive. You only rotate to the right.
    phrasings:
      - Do I have to rotate to the left?
      - Can it go in both directions?
  - question: Do I know the length of the list?
    answer: You only get the head, so you have to count the nodes yourself.
    phrasings:
      - Is the size given?
      - Do I have a pointer to the last node?
  - question: Should I move the nodes or the values?
    answer: Relink the nodes instead of copying their values. You only have to change a few links.
    phrasings:
      - Can I copy the values to an array?
      - Does it have to be in place?
hints:
  - Rotate 1 → 2 → 3 → 4 → 5 by two steps. Which links are different afterward?
  - Only three things change. One link goes away, a new one connects the old tail to the old head, and there's a new head. How do you find the link that goes away?
  - The new tail is at position `n - k`. But what if `k` is larger than the length n? After how many steps does the list look the same again?
  - Count the nodes, and connect the tail to the head to close the ring. Then walk `n - k % n` steps from the old tail, and cut the ring there.
followUps:
  - question: How do you rotate to the left?
    answer: Rotating left by k is the same as rotating right by n - k % n. So cut after k % n nodes instead.
  - question: Can you do it without counting the nodes first?
    answer: If you know that k is smaller than the length, move one pointer k nodes ahead and then move both pointers until the first one reaches the tail. Then the second one is at the new tail. For larger k, you need the length anyway.
  - question: The list is rotated thousands of times, but rarely read. What would you do?
    answer: Don't move anything. Add up the steps modulo n, and apply them only when someone reads the list. An array with a start index does this in O(1) per rotation.
signals:
  - Reduces k modulo the length before doing anything else.
  - Handles an empty list, so that there's no division by zero.
  - Sets the link of the new tail to null, so that the list doesn't end up as a ring.
