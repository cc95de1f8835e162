clarifications:
  - question: Does every color appear?
    answer: Any color can be missing, and all values can be the same.
    phrasings:
      - What if there are no zeros?
      - Can all items have one color?
  - question: Should I return a new array?
    answer: Change the array that you're given, and return nothing.
    phrasings:
      - Does it have to be in place?
      - What do I return?
  - question: Can I call the built-in sort?
    answer: I'd like to see it without one. With only three values, you can do better than a general sort.
    phrasings:
      - Is the library's sort allowed?
      - Can I just sort it?
  - question: Can I go through the array twice?
    answer: Two passes are a good start. After that, try it in one.
    phrasings:
      - Does it have to be a single pass?
      - Can I count the colors first?
hints:
  - Look at [1,2,0,2,0]. What's the least you need to know about it to write down the sorted array?
  - Three counts are enough, but that takes two passes. If you see a 0 or a 2, where could you move it right away?
  - Collect the 0s at the front and the 2s at the back. After a swap, have you already seen the value that you got in return?
  - Use the Dutch national flag algorithm, with three pointers. Swap a 0 to the front and move on, skip a 1, and swap a 2 to the back without moving on.
followUps:
  - question: What if there are k colors?
    answer: Use counting sort. Count each color, and then overwrite the array, in O(n + k) time and O(k) space.
  - question: The items are records with a color. Which approach still works?
    answer: Swapping does, because it moves whole records. Overwriting the array from three counts would lose their other fields.
  - question: Do items of the same color keep their order?
    answer: They don't, because swaps move items past others of their color. For a stable result, compute where each color starts, and copy the items into a second array.
signals:
  - Uses the fact that there are only three values.
  - Says what each region of the array contains.
  - Doesn't advance after a swap with the back.
  - Tests an array in which a color is missing.
