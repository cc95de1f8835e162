clarifications:
  - question: Does 0 count as a power of two?
    answer: Zero isn't a power of two.
    phrasings:
      - What should I return for 0?
      - Can n be zero?
  - question: Can n be negative?
    answer: Any signed 32-bit integer is possible. Negative numbers are never powers of two.
    phrasings:
      - Is n always positive?
      - What about the smallest 64-bit integer?
  - question: Do fractions such as one half count?
    answer: You only get integers, so the smallest power of two is 1.
    phrasings:
      - Are negative exponents allowed?
      - Is 1 a power of two?
  - question: May I use a built-in function that counts bits?
    answer: Built-in functions are fine, as long as you can explain how they help.
    phrasings:
      - Can I use Long.bitCount?
      - Do you want a solution without library calls?
hints:
  - Write 1, 2, 4, 8, and 16 in binary. What do they have in common?
  - Each of them has exactly one bit set. Now write the number that comes just before each one. How do the bits change?
  - Subtracting 1 turns the lowest set bit into 0 and all the bits below it into 1. How can you use that to remove the lowest set bit?
  - Use a bitwise AND. A positive number is a power of two exactly if `n & (n - 1)` is 0.
followUps:
  - question: How do you round a number up to the next power of two?
    answer: For n > 1, count the leading zeros of n - 1, subtract them from 64, and shift 1 to the left by that many bits. Above 2⁶², the result no longer fits into a signed 64-bit integer.
  - question: How do you test for a power of four?
    answer: First check that it's a power of two. Then the single bit has to be at an even position, which you can test with the mask 0x5555555555555555.
  - question: Why do hash tables like these capacities?
    answer: You can replace `hash % capacity` with `hash & (capacity - 1)`, which is faster. The drawback is that only the low bits count, so Java's HashMap mixes the high bits in first.
signals:
  - Asks about zero and negative numbers.
  - Explains what subtracting 1 does to the bits.
  - Avoids floating-point logarithms, or knows why they fail for large numbers.
