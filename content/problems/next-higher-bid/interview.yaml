clarifications:
  - question: Does an equal bid count?
    answer: Bids can repeat, and only a strictly higher one counts.
    phrasings: ["Are there duplicates?", "What about ties?"]
  - question: Should I return amounts or indices?
    answer: Return the amount of the higher bid, or -1 if there's none.
    phrasings: ["Do you want the position?", "What goes in the result?"]
  - question: Which bid counts if several are higher?
    answer: Use the one that arrived first, whatever its amount.
    phrasings: ["Is it the nearest or the highest?", "Do I need the smallest higher bid?"]
hints:
  - Go through [6,3,4,8] from left to right. Which bids get their answer when the 8 arrives?
  - Look at the bids that are still waiting for an answer. What order are their amounts in?
  - Which waiting bid should a new bid be compared with first, and when can you stop comparing?
  - Keep a monotonic stack of waiting indices. Each new bid pops all lower ones and becomes their answer.
followUps:
  - question: What if the array wraps around?
    answer: Go through the bids a second time without pushing. That settles every bid except the highest ones.
  - question: What if you want the next lower bid?
    answer: Flip the comparison, so that a new bid pops all higher ones.
signals:
  - Stores indices, so that each answer goes in the right place.
  - Pops in a loop, and leaves equal bids on the stack.
  - Explains why the nested loops take linear time.
