clarifications:
  - question: Can the machines work in parallel?
    answer: Only one step runs at a time, and the steps run in the given order.
    phrasings: ["Can I reorder the steps?", "Can two steps overlap?"]
  - question: Does it take time to start on the second machine?
    answer: You can start and finish on either machine at no extra cost.
    phrasings: ["Where does the job start?", "Do I have to move back at the end?"]
  - question: How often can I move the job?
    answer: You can move between any two steps, as often as you like. Each move takes moveTime, in either direction.
    phrasings: ["Can I switch more than once?", "Does moving back take just as long?"]
  - question: Could the result overflow a 32-bit integer?
    answer: A 32-bit integer is enough. The result is at most 10 million.
    phrasings: ["Do I need a long?", "How large can the total get?"]
hints:
  - In the first example, step 1 is faster on the second machine. Why shouldn't you run it there?
  - Someone tells you the minimum time for the steps so far. What else do you need to know to add the next step?
  - Keep two times, one for each machine that the job could be on. In which two ways can it be on the first machine for the next step?
  - Use dynamic programming with two values per step. For each machine, compare staying on it with moving over from the other one, take the faster option, and add the step's time. Compute both new values from the old ones.
followUps:
  - question: What if there are k machines?
    answer: Keep one time per machine. If you move, it's best to come from the machine with the smallest time, so find that once per step. That takes O(n · k) time and O(k) space.
  - question: How would you return the machine for each step?
    answer: Keep both times for every step. Start at the smaller final time and walk backward, checking whether each value came from staying or from moving.
signals:
  - Sees that the current machine is part of the state.
  - Computes both new values before overwriting either.
  - Allows the job to start and finish on either machine.
