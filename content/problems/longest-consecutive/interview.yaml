clarifications:
  - question: How many numbers are there?
    answer: There are up to 100,000 numbers, or 200,000 in the follow-up. If there are none, return 0.
    phrasings:
      - Can it be empty?
      - Are there negative numbers?
  - question: Can numbers appear more than once?
    answer: There may be duplicates. They neither extend a sequence nor break it.
    phrasings:
      - Are there duplicates?
      - Do duplicates break a sequence?
  - question: Do you need the sequence itself?
    answer: Just return its length.
    phrasings:
      - Should I return the numbers?
      - Is the length enough?
  - question: Does a sequence wrap around from the largest integer to the smallest?
    answer: It doesn't wrap around. The numbers are between -1,000,000,000 and 1,000,000,000.
    phrasings:
      - What happens at the limits of the 32-bit range?
      - Do I have to worry about overflow?
  - question: Is O(n) on average good enough?
    answer: A hash set is fine. O(n) on average and O(n) extra space are good enough.
    phrasings:
      - Can I use a hash set?
      - How much extra memory can I use?
hints:
  - Take 52, 7, 50, 9, 8, 51, 100. How would you find the sequence that contains 7, if you could look up any number in constant time?
  - If you count up from 7, then from 8, and then from 9, you visit 9 three times. Which of these counts do you really need?
  - You only need to count from the first number of a sequence. How do you recognize it with a single lookup?
  - Put all numbers in a hash set. For each num without `num - 1` in the set, count up while the next number is there.
followUps:
  - question: Numbers arrive one at a time, and you need the longest sequence after each. How do you do that?
    answer: Keep a hash map that stores the length of each sequence at both of its ends. A new number joins the sequence that ends just before it and the one that starts just after it. Then update the two outer ends. That's constant time per number.
  - question: What if numbers can also be removed?
    answer: Then sequences can split. Store them as intervals in a balanced tree, sorted by start, and keep their lengths in a multiset. Each change takes O(log n) time.
  - question: You're short on memory, but all numbers are below ten million. What do you use?
    answer: A bit set with one bit per possible number takes little more than a megabyte. Scan it for the longest run of ones.
signals:
  - Explains why the nested loop still takes linear time.
  - Only counts from the start of a sequence.
  - Iterates over the set, not the array, so duplicates do no harm.
  - Handles the empty array and the limits of the integer range.
