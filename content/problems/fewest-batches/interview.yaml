clarifications:
  - question: Can I reorder the messages?
    answer: Messages have to stay in order, so each batch is a consecutive run.
    phrasings: ["Can I sort the sizes?", "Can a later message fill an earlier batch?"]
  - question: Can a message be larger than the limit?
    answer: Every message fits in a batch on its own.
    phrasings: ["Is there always a solution?", "What if a message doesn't fit?"]
  - question: Can a batch be exactly at the limit?
    answer: A batch's total can be equal to the limit, or less.
    phrasings: ["Is the limit inclusive?", "Does a batch have to be full?"]
hints:
  - With sizes [2,3,4,1] and a limit of 5, where could the first batch end?
  - If the next message still fits, could saving it for the next batch ever help?
  - What do you need to remember about the current batch to decide whether a message fits?
  - Fill each batch greedily. Keep its total, and start a new batch only when the next message would take it over the limit.
followUps:
  - question: What if a batch can also hold at most m messages?
    answer: Count the messages in the current batch, and start a new one when either limit would be exceeded.
  - question: What if you can reorder the messages?
    answer: That's bin packing, which is NP-hard. Greedy rules give good answers, but not always the best.
signals:
  - Explains why a fuller batch never hurts.
  - Counts the last batch, even if it isn't full.
  - Tests a batch that's exactly at the limit.
