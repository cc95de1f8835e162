clarifications:
  - question: Do all the question marks stand for the same bit?
    answer: Each question mark is independent of the others.
    phrasings: ["Can different question marks get different values?", "Do I replace them all at once?"]
  - question: What if there are no question marks?
    answer: The pattern itself is then the only message.
    phrasings: ["Can the answer be empty?", "Is there always a damaged bit?"]
  - question: Should I keep leading zeros?
    answer: Every message is exactly as long as the pattern, including its leading zeros.
    phrasings: ["Are the messages numbers or strings?", "Can a question mark stand for no bit, or for several?"]
  - question: Does the order of the messages matter?
    answer: Any order works, as long as each message appears once.
    phrasings: ["Should the result be sorted?", "Can I return duplicates?"]
hints:
  - Write out the messages for "?" and then for "??". How does the second list grow out of the first?
  - Build a message from left to right. What are your options at a 0, at a 1, and at a question mark?
  - Let a recursive function handle one position, and leave the rest to the next call. When is a message ready to record?
  - Use backtracking over the positions. For each option at the current position, append it, recurse, and remove it. Record the path only when it's as long as the pattern.
followUps:
  - question: What if you only need the number of messages?
    answer: Each question mark doubles the count, so k question marks give 2 to the power of k messages.
  - question: What if you know that the message has an even number of ones?
    answer: Track the parity as you go. The last question mark then has only one option. Without any question marks, just check the pattern.
signals:
  - Branches only at question marks.
  - Records only complete messages, and undoes each choice.
  - Explains that the size of the output limits how fast any solution can be.
