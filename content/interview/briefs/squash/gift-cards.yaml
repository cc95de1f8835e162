stages:
- approach: '`BigDecimal` equality includes scale, so 10.5 differs from 10.50. That breaks refunds, new card values, price counts and the zero
    check. Normalize on input and check every comparison. Fixing only the refund key, or forgetting the constants, is incomplete.'
  facts:
  - question: Which purchase is refunded first?
    answer: The oldest matching purchase goes first, and each can be refunded once.
    phrasings:
    - What if several match?
    - Oldest or newest purchase?
  - question: Can a balance exceed $500?
    answer: Loading can't take a card above $500, but a refund can.
    phrasings:
    - Is there a cap?
    - Does the limit apply to refunds?
  - question: Can a used-up card be loaded?
    answer: A used-up card can still be loaded and get refunds.
    phrasings:
    - Is an empty card closed?
    - Can empty cards get refunds?
  followUps:
  - question: Why did $12.99 always work?
    answer: It has no trailing zero to drop, so both systems sent the same scale.
  - question: How would you represent money from scratch?
    answer: I'd use a money type that holds whole cents, so each amount has one representation.
