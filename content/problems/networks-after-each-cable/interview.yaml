clarifications:
  - question: Does a computer without cables count as a network?
    answer: A computer without cables is a network of its own.
    phrasings:
      - Do isolated computers count?
      - How many networks are there at the start?
  - question: Can a cable connect computers that are already in the same network?
    answer: A cable can connect any two different computers, even the same pair again. It still gets an entry in the result.
    phrasings:
      - Can there be duplicate cables?
      - Can the cables form a cycle?
  - question: Should the result include the count before the first cable?
    answer: "The result has exactly one entry per cable: the count right after you plug it in."
    phrasings:
      - How long is the result?
      - Do I count before or after each cable?
  - question: Do cables work in both directions?
    answer: Cables work in both directions, so the order within a pair doesn't matter.
    phrasings:
      - Is the graph directed?
      - Is [0, 1] the same as [1, 0]?
hints:
  - In the first example, why does the third cable lower the count, but not the fourth?
  - A cable either lowers the count by 1 or changes nothing. What do you need to know about its two ends to tell which?
  - Let one computer represent each network, and let the others point toward it. How many pointers do you have to change to join two networks?
  - Use union-find. Start the count at n. For each cable, find both roots. If they differ, merge them and subtract 1. Either way, append the count.
followUps:
  - question: How would you find the first moment at which all computers are connected?
    answer: Stop at the first cable that brings the count down to 1. If none does, they never are.
  - question: What if you start with all cables, and unplug them in a known order?
    answer: Union-find can't split a network, so run time backward. Start without cables, plug them in from last to first, and record the count before each one. Then reverse the result.
signals:
  - Updates the count instead of recounting after each cable.
  - Compares and links the roots, not the computers.
  - Keeps the trees flat with union by size or path compression.
