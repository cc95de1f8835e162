clarifications:
  - question: Does a single 0 count?
    answer: A change can be 0, and it counts as a run on its own.
    phrasings: ["Can a change be zero?", "Can the run have just one element?"]
  - question: Does an empty run count?
    answer: A run has at least one change.
    phrasings: ["Can the subarray be empty?", "What's the minimum length?"]
  - question: Can the sums overflow?
    answer: No sum goes beyond 2 billion in either direction, so 32 bits are enough.
    phrasings: ["Do I need a long?", "How large can the total get?"]
hints:
  - Start with an empty account, and write down the balance after each change in [5,3,-7,4].
  - If a run adds up to 0, what do you know about the balance before and after it?
  - How can you tell quickly whether you've had a balance before? Don't forget the one you started with.
  - Keep the prefix sums in a hash set that starts with 0. Return true as soon as one repeats.
followUps:
  - question: How would you count all such runs?
    answer: Use a map from each balance to how often you've seen it, and add that count at every step.
  - question: How would you find the longest one?
    answer: Store the first index of each balance, and measure the distance when it repeats.
signals:
  - Connects a sum of 0 to a repeated running total.
  - Includes the total before the first change.
  - Explains why a sliding window fails with negative numbers.
