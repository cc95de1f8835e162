clarifications:
  - question: What range do the numbers have?
    answer: They're integers from -10 to 10, including 0.
    phrasings:
      - Can a value be 0?
      - Can there be negative numbers?
  - question: Could a product overflow a 32-bit integer?
    answer: Every product of adjacent elements fits in a signed 32-bit integer, even the ones you don't return.
    phrasings:
      - Do I need a long?
      - How large can the product get?
  - question: Is O(n²) time fast enough?
    answer: There can be 20,000 numbers, or 100,000 in the follow-up, so O(n²) is too slow.
    phrasings:
      - Can I try every subarray?
      - How fast does it have to be?
  - question: How much extra memory can I use?
    answer: O(n) is a good start. Then try to do it with O(1) extra space.
    phrasings:
      - Does it have to be constant space?
      - Can I store intermediate results?
hints:
  - Solve 2, -3, 4, -5 by hand. Why is it a bad idea to forget about a product as soon as it's negative?
  - A negative number turns the smallest product into the largest. So what do you have to remember about the subarrays that end at the previous index?
  - Keep the largest and the smallest product of a subarray that ends at the current index. What are the candidates for the next index?
  - Use dynamic programming with two variables. For each number, the candidates are the number itself, the number times the largest product so far, and the number times the smallest. Take the maximum and the minimum of these three, and keep the best maximum you've seen.
followUps:
  - question: What if the products don't fit into 64 bits?
    answer: Compare logarithms of the absolute values instead, and keep track of the sign separately. If you need the exact product, find the subarray first, and then multiply with big integers.
  - question: How would you solve it without tracking the smallest product?
    answer: Split the array at the zeros. If a part has an even number of negative numbers, take all of it. Otherwise, drop either everything up to the first negative number or everything from the last one. So it's enough to look at all prefix products and all suffix products of each part.
signals:
  - Explains why one running product isn't enough.
  - Uses the old values of both variables when computing the new ones.
  - Tests zeros, a single negative number, and an odd number of negative numbers.
