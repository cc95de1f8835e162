stages:
- approach: Send each ticket's unchanged text with room for eight tokens, check the stop reason, and retry a 500. Common mistakes are printing
    a truncated label because the status was 200, and asking again after a refusal.
  facts:
  - question: Do I need a prompt?
    answer: Send the ticket's whole text, unchanged. You don't need a prompt.
    phrasings:
    - What goes in the input?
    - Can I change the text?
  - question: What if the model refuses?
    answer: A refusal is final. Print the ticket's ID and `refused`.
    phrasings:
    - Is a refusal final?
    - What do I print for a refusal?
  - question: Does output order matter?
    answer: Print one line for each ticket, in any order.
    phrasings:
    - Should I sort the labels?
    - Can I print in any order?
- approach: Read events line by line, and accept the text only after the done event. Otherwise, discard that attempt and retry. Common mistakes
    are trusting a stream that closes normally and keeping pieces from a failed attempt.
  facts:
  - question: Can a stream break midway?
    answer: A stream can break even in the middle of a line.
    phrasings:
    - Can a line be cut off?
    - Are streams reliable?
  - question: How often can a ticket fail?
    answer: One ticket fails at most four times.
    phrasings:
    - Can it fail forever?
    - Are failures bounded?
  - question: Can an event span several lines?
    answer: Each event is one line that starts with `data:`. Ignore all other lines.
    phrasings:
    - What does an event look like?
    - What are the other lines?
- approach: Before every attempt, compute its cost and sleep until the bucket covers it, using the latest `Tokens-Left` or a local model of the
    bucket. Common mistakes are fixed pauses, waiting for a 429, and treating retries as free.
  facts:
  - question: Is one 429 acceptable?
    answer: Even a single 429 is a failure.
    phrasings:
    - Can I retry after a 429?
    - What if I exceed the limit?
  - question: Is there a deadline?
    answer: You have 10 minutes from your first request, for at most 15 tickets.
    phrasings:
    - How long can I take?
    - How many tickets are there?
  - question: How long can a ticket be?
    answer: A ticket has at most 165 words.
    phrasings:
    - What's the longest input?
    - How many words are in a ticket?
- approach: Submit batches of up to ten, poll with pauses, and match results by custom ID. Resend only tickets without a complete answer. Common
    mistakes are relying on result order, overlooking missing results, and resending a whole batch.
  facts:
  - question: How big can a batch be?
    answer: A batch has 1 to 10 requests, and you can run several batches at once.
    phrasings:
    - Can I run several batches?
    - Is there a batch limit?
  - question: Do batches use my tokens?
    answer: A batch takes nothing from your bucket.
    phrasings:
    - Does the token limit cover batches?
    - Do batches drain the bucket?
  - question: How often can I check a batch?
    answer: Pause for at least a second before you ask about the same batch again.
    phrasings:
    - Is polling limited?
    - How soon can I ask again?
  followUps:
  - question: How would you avoid paying again after a crash?
    answer: I'd save each batch ID and label as soon as I get it, and resume polling those batches after a restart.
  - question: When would you choose a stream over a batch?
    answer: I'd stream when someone is waiting for the answer. Batches cost half as much, but can take five minutes.
