stages:
- approach: Put each service's price, delivery time, and limit in one class behind a shared interface. Common mistakes are rounding kilograms
    down and recommending the first service that fits instead of the cheapest.
- approach: Add a letter class and register it in one place. Leftover branches tend to give letters the courier's delivery time or leave them
    out of the recommendation.
  followUps:
  - question: What if prices change monthly?
    answer: I'd load the numbers from a table, and keep classes only for different kinds of rules.
  - question: Could the enum hold the rules?
    answer: It could if we owned it. I wouldn't put our pricing in another team's type.
