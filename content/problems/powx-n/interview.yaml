clarifications:
  - question: Can the exponent be negative?
    answer: It can be any 32-bit integer, including the smallest one. A negative exponent means one divided by the positive power.
    phrasings:
      - How large can n get?
      - What does a negative n mean?
  - question: What's zero to the power of zero?
    answer: If x is 0, the exponent is positive. Any other number to the power of 0 is 1.
    phrasings:
      - Can x be zero?
      - Do I have to handle division by zero?
  - question: How precise does the answer have to be?
    answer: An absolute or relative error of 0.00001 is fine, so double precision is enough.
    phrasings:
      - Do rounding errors matter?
      - Should I round the result?
  - question: Can I use the built-in power function?
    answer: I'd like to see you compute it yourself, with multiplication and division.
    phrasings:
      - Is Math.pow allowed?
      - Can I use the ** operator?
hints:
  - You already know 3⁴ = 81. How many more multiplications do you need for 3⁸?
  - Squaring doubles the exponent. What do you do if the exponent is odd?
  - You can square the base and halve the exponent. If the exponent is odd, first move one factor into the result. How do you turn a negative exponent into a positive one?
  - Use binary exponentiation. For a negative exponent, start with 1 / x. Keep the exponent in 64 bits, because the smallest 32-bit integer has no positive counterpart.
followUps:
  - question: How do you compute a huge power modulo m?
    answer: Use the same loop with integers, and take the remainder after each multiplication. Make sure that the product of two remainders fits into your type.
  - question: Does this work for anything besides numbers?
    answer: It works for any associative operation. Raising a 2 × 2 matrix to the n-th power gives you the n-th Fibonacci number in O(log n) multiplications.
  - question: What if the exponent isn't an integer?
    answer: For a positive x, compute exp(n · ln x). For a negative x, the result usually isn't a real number.
signals:
  - Notices that two billion multiplications are too many.
  - Computes the half power once, not twice.
  - Handles the smallest 32-bit exponent.
  - Tests a negative base with odd and even exponents.
