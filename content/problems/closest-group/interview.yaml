clarifications:
  - question: Do the players have to be next to each other in the array?
    answer: You can choose any k players, wherever they are in the array.
    phrasings: ["Is the group a subarray?", "Does the order matter?"]
  - question: Can two players have the same rating?
    answer: Ratings can repeat, and each entry is a separate player.
    phrasings: ["Are there duplicates?", "Are the ratings distinct?"]
  - question: Can I modify the array?
    answer: You can change the array.
    phrasings: ["Can I reorder the input?", "Is the input read-only?"]
hints:
  - Which three of [9,1,20,8,11] would you choose?
  - Suppose you've chosen the group's lowest-rated player. Who should join them?
  - In what order would the best group always be side by side?
  - Sort the ratings, and compare each one with the rating k - 1 places later. Return the smallest difference.
followUps:
  - question: How would you return the players themselves?
    answer: Sort the indices by rating, and remember where the best group starts.
  - question: What if all ratings are below 3,000?
    answer: Use counting sort, which makes the whole solution linear in the number of players plus the number of possible ratings.
signals:
  - Explains why the best group is consecutive in sorted order.
  - Compares only the two ends of each group.
  - Tests the last group, and k equal to the number of players.
