clarifications:
  - question: Can I spend the whole budget?
    answer: The total can be equal to the budget, or less.
    phrasings: ["Is the budget inclusive?", "Does the total have to match exactly?"]
  - question: Can a price be zero or negative?
    answer: Every price is at least 1.
    phrasings: ["Are all the numbers positive?", "Are there free nights?"]
  - question: Can I skip an expensive night?
    answer: The nights have to be consecutive.
    phrasings: ["Is it a subarray or a subsequence?", "Can I pick any nights?"]
hints:
  - With prices [3,1,1,2] and a budget of 4, what's the longest stay that ends on each night?
  - You know the total for one stay. How does it change when you add a night at the end, or drop the first night?
  - If a stay is over budget, can making it longer ever help?
  - Use a sliding window with a running total. Add each night on the right, and drop nights on the left while the total is over budget.
followUps:
  - question: What if some prices are negative?
    answer: A longer stay can then be cheaper, so you can't drop nights for good. Use prefix sums, and binary search their running maximum.
  - question: How would you count all the stays you can afford?
    answer: After shrinking, add the window's length to a counter. That many affordable stays end on this night.
signals:
  - Updates the total instead of adding it up again.
  - Explains why the prices have to be positive.
  - Tests a night that's over budget on its own.
