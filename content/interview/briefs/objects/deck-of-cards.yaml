stages:
- approach: Keep the original cards, and build a freshly shuffled deck for every round, including the first. Check the count before dealing. Common
    mistakes are partial deals and reshuffling only the remaining cards.
- approach: Score outside the deck by collecting all possible totals. Counting aces as 1 and upgrading one if it fits also works. Fixing an ace's
    value when it's dealt is wrong.
- approach: Give a joker every value from 1 to 11, and choose the best possible total. Common mistakes are treating it as an ace and assuming
    it always makes 21.
- approach: Let the deck own the discard pile, and shuffle it only when someone needs a card from an empty deck. Count both piles first. Common
    mistakes are shuffling early and discarding every copy of a card.
  followUps:
  - question: How would you shuffle fairly?
    answer: 'With Fisher-Yates: go backward, swapping each card with a random one at or before its position.'
  - question: How would you investigate a disputed round?
    answer: I'd store the seed and every action, and replay the round.
