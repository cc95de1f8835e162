clarifications:
  - question: Can the numbers be negative?
    answer: All numbers are 0 or more, but the target can be negative.
    phrasings:
      - Are all values positive?
      - Can the target be below zero?
  - question: How many numbers are there, and how large are they?
    answer: There are up to 20 numbers, or 30 in the follow-up. Their sum is at most 1,000.
    phrasings:
      - Can it be empty?
      - What range do the values have?
  - question: Is an int large enough for the number of ways?
    answer: A 32-bit integer is enough, because there are at most 2³⁰ ways to choose the signs.
    phrasings:
      - Do I need a long?
      - How large can the count get?
  - question: Can I reorder the numbers?
    answer: Feel free to sort them. The order doesn't change the result.
    phrasings:
      - Does the order matter?
      - Are the numbers sorted?
hints:
  - How many ways are there to choose the signs for 30 numbers? Why is it too slow to try them all?
  - The sum of all numbers is at most 1,000. How many different results can you get after the first ten numbers, no matter how you choose their signs?
  - Many choices lead to the same sum, and the remaining numbers are the same for all of them. So count how many ways lead to each sum.
  - Use dynamic programming over sums. There's a shortcut too. If the numbers with a plus sign add up to p, the others add up to total - p, so p has to be (total + target) / 2. Now you only have to count the subsets with that sum.
followUps:
  - question: What if the numbers are as large as 10⁹?
    answer: Then a table over sums is too large. With 30 numbers, you can meet in the middle. Compute all 2¹⁵ sums for each half, put those of one half in a hash map with their counts, and look up the missing value for each sum of the other half.
  - question: How would you return one way to choose the signs?
    answer: Keep a table for each prefix of the array. Start at the target after the last number, and go back. For each number, choose a sign that leads to a sum you could reach before it.
signals:
  - Estimates the number of sign choices and compares it with the number of different sums.
  - Handles zeros, which double the number of ways.
  - Checks parity and range before using the shortcut.
