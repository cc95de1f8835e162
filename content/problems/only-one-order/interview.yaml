clarifications:
  - question: Can the dependencies form a cycle?
    answer: There are no cycles, and no job requires itself, so at least one order is valid.
    phrasings:
      - What if there is no valid order?
      - Can a job require itself?
  - question: Does a job have to run if no pair mentions it?
    answer: An order contains all n jobs, including those without dependencies.
    phrasings:
      - Does every job appear in a pair?
      - Can the list of dependencies be empty?
  - question: Can a pair follow from other pairs?
    answer: A pair can be redundant. Job 1 may require job 2 directly, and also through job 0.
    phrasings:
      - Can there be redundant dependencies?
      - Can a job require several others?
  - question: What if there is only one job?
    answer: A single job has exactly one order, so return true.
    phrasings:
      - Can n be 1?
      - What is the smallest input?
hints:
  - Run the jobs of the second example by hand. At which point do you have a choice?
  - Call a job ready if everything that it requires has run. What does it mean if two jobs are ready at the same time?
  - For each job, count the jobs that it's still waiting for. How does that help you keep track of the ready ones?
  - Use a topological sort with Kahn's algorithm. Before you remove a job from the queue, check the queue's size. If it ever holds more than one job, return false.
followUps:
  - question: What if the dependencies can have a cycle?
    answer: Also count the jobs that you run. If the queue empties before all n have run, there's no valid order, so return false.
  - question: If there are several orders, how would you return the one that always runs the lowest ready job?
    answer: Replace the queue with a min-heap. That takes O(V log V + E).
signals:
  - Sees that two ready jobs mean two orders, without listing any orders.
  - Checks the number of ready jobs at every step, including the first.
  - Tries an example with a redundant dependency.
