clarifications:
  - question: Does a pass cover the day I buy it?
    answer: A pass that you buy on day i covers days i through i + passDays - 1.
    phrasings: ["When does a pass start?", "Which days does a pass cover?"]
  - question: Can a pass last beyond the final day?
    answer: A pass can last beyond the final day, and it still costs the full price.
    phrasings: ["Can passDays be larger than the array?", "Do I get a refund for unused days?"]
  - question: Can I buy more than one pass?
    answer: You can buy any number of passes, and each costs the same.
    phrasings: ["Is there a limit on passes?", "Can I mix tickets and passes?"]
  - question: Can I pause a pass?
    answer: A pass covers consecutive days, so you can't save any of them for later.
    phrasings: ["Do the days have to be consecutive?", "Can I use the pass on just the expensive days?"]
hints:
  - In the first example, a pass is cheaper than the first three tickets. Why is it still a mistake to buy it on day 0?
  - Say it's day i and you have no pass. What are your two choices, and on which day do you next have to pay?
  - Let best[i] be the minimum cost from day i onward. Which entries does it depend on, and what's the cost once no days are left?
  - Use dynamic programming, from right to left. best[i] is the smaller of fares[i] + best[i + 1] and passPrice + best[i + passDays]. Entries past the final day are 0.
followUps:
  - question: What if there are k kinds of passes?
    answer: Try the ticket and each kind of pass for every day. The table stays the same, and it takes O(n · k) time.
  - question: Can you use less memory?
    answer: An entry looks at most passDays ahead, so keep only that many in a circular array. Two variables aren't enough, because you'll need the entries in between later.
signals:
  - States what a table entry means before coding.
  - Derives the direction of the loop from the recurrence.
  - Handles a pass that lasts beyond the final day.
