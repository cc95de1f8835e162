clarifications:
  - question: Do I have to free exactly that many bytes?
    answer: You can free more than you need.
    phrasings: ["Can I go over?", "Is it at least or exactly?"]
  - question: Do the files have to be next to each other?
    answer: You can delete any files, and you can reorder the array.
    phrasings: ["Is it a subarray?", "Can I modify the input?"]
  - question: Can two files have the same size?
    answer: Sizes can repeat, and each entry is a separate file.
    phrasings: ["Are there duplicates?", "Can I use a size twice?"]
hints:
  - You need 9 bytes, and the sizes are [2,7,1,3]. Which files would you delete?
  - If you could delete only one file, which one would get you closest? What about two?
  - Suppose a solution deletes a small file and keeps a larger one. What happens if you swap them?
  - Sort the sizes, and greedily delete the largest remaining file until you've freed enough.
followUps:
  - question: What if you have to free exactly that many bytes?
    answer: Greedy fails, because a large file can overshoot. That's a subset sum problem, which takes dynamic programming.
  - question: What if there are millions of files, and you'll only delete a few?
    answer: Build a max-heap in linear time, and pop only as many files as you need.
signals:
  - Defends taking the largest file with an exchange argument.
  - Stops as soon as enough is free.
  - Tests needing every file, and needing more than that.
