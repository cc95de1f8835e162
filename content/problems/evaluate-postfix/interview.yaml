clarifications:
  - question: How do I tell a negative number from a minus operator?
    answer: The operator is the single character "-". A negative number has digits after the sign.
    phrasings:
      - Can tokens be negative numbers?
      - Is there a unary minus?
  - question: Do all results fit into 32 bits?
    answer: The result fits into 32 bits, and so does every intermediate result.
    phrasings:
      - How large can the values get?
      - Can the result overflow an int?
  - question: Do I have to handle invalid expressions?
    answer: The expression is always valid, and you never divide by zero.
    phrasings:
      - Can there be too few operands?
      - What about division by zero?
  - question: Can the expression be a single number?
    answer: There are 1 to 10,000 tokens, or up to 200,000 in the follow-up. A single number is valid, and its value is the result.
    phrasings:
      - Can it be empty?
      - How long can the expression be?
      - Is there always at least one operator?
hints:
  - Evaluate `2 3 4 * -` by hand. When you reach the first operator, which numbers does it use?
  - An operator always uses the two most recent values that haven't been used yet. Where does its result go?
  - The result takes the place of its two operands and can be used by the next operator. Which data structure gives you the most recent value first?
  - Use a stack. Push every number. For an operator, pop the right operand, then the left one, and push the result.
followUps:
  - question: How do you evaluate an ordinary expression such as (8 - 3) * 2?
    answer: Convert it to postfix with the shunting-yard algorithm, which keeps the waiting operators on a second stack. An operator first pops all operators that bind at least as strongly. A closing parenthesis pops everything down to the opening one.
  - question: You evaluate the same expression for millions of events, with variables in it. What would you do in advance?
    answer: Parse it once into a compact list of instructions, and compute constant parts. You can also check that the stack never runs empty, and find out how large it gets.
  - question: The expressions now come from users. What do you check?
    answer: Every operator needs two operands, exactly one value has to be left at the end, and no divisor may be zero. Use arithmetic that detects overflow, such as `Math.multiplyExact` in Java, and limit the number of tokens.
signals:
  - Pops the operands in the right order.
  - Knows how the chosen language rounds negative quotients.
  - Distinguishes a minus operator from a negative number without guessing.
