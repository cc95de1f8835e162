clarifications:
  - question: Can the two numbers have different lengths?
    answer: The lengths can differ. Each list has 1 to 100 digits, so you may have to add a single digit to a huge number.
    phrasings:
      - Are both lists equally long?
      - Can a list be empty?
      - How long can the lists get?
  - question: Can the numbers be negative?
    answer: Both numbers are zero or positive.
    phrasings:
      - Are there negative values?
      - Do I need to handle signs?
  - question: May I modify the input lists?
    answer: Modify or reuse the nodes if you like. Creating new nodes is fine too.
    phrasings:
      - Can I reuse the existing nodes?
      - Do the inputs have to stay intact?
  - question: Can the result have leading zeros?
    answer: Leading zeros aren't allowed in the result. Zero itself is the list `[0]`.
    phrasings:
      - Should I strip zeros at the end of the list?
      - How do I represent zero?
hints:
  - Add 975 and 68 on paper. In which order do you process the digits, and in which order do the lists give them to you?
  - What do you have to remember when you move from one column to the next? Which values can it have?
  - You only need the carry, which is 0 or 1. When one list ends before the other, treat its missing digits as 0.
  - Walk both lists with two pointers and a carry, and append each digit after a dummy head. Keep going while either list has a node or the carry is 1.
followUps:
  - question: What if the leading digit comes first?
    answer: Reverse both lists, add them, and reverse the result. If you can't modify the lists, push the digits on two stacks and build the result from the back.
  - question: How would you store such large numbers if you could choose the format?
    answer: In an array of 32-bit or 64-bit words. That takes far less memory than one node per digit, and the carry works the same way in a larger base. Big-integer libraries do this.
  - question: Can you split the addition across several processors?
    answer: Yes. Each processor adds one block twice, once for an incoming carry of 0 and once for 1. After that, a quick pass over the blocks picks the right version of each. Carry-select adders in hardware work this way.
signals:
  - Doesn't convert the lists to a built-in integer type.
  - Uses one loop that covers both lists and the final carry.
  - Tests numbers of different lengths and a carry that creates a new digit.
