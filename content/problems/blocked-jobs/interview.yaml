clarifications:
  - question: Can a job require several others?
    answer: A job can require any number of jobs, and all of them have to run first.
    phrasings:
      - Is one finished requirement enough?
      - Can a job appear in several pairs?
  - question: What about a job that no pair mentions?
    answer: A job that requires nothing can run right away.
    phrasings:
      - Can the list of dependencies be empty?
      - Does every job have a dependency?
  - question: Should I return only the jobs on a cycle?
    answer: Return every job that can never run, including those that wait for a job on a cycle.
    phrasings:
      - Does a job count if it waits for a blocked job?
      - Do indirect dependencies count?
  - question: What if every job can run?
    answer: If no job is blocked, return an empty array.
    phrasings:
      - Is there always a cycle?
      - Can the result be empty?
hints:
  - In the first example, which jobs can run right away? Which one can run after those?
  - It's easier to find the jobs that can run. What's left when you've run all of them?
  - For each job, count the jobs that it's still waiting for. Which counts change when a job runs?
  - Use a topological sort with Kahn's algorithm. Queue the jobs whose count is 0, and lower the counts of the jobs that they unlock. Return the jobs whose count never reaches 0.
followUps:
  - question: How would you print one cycle in an error message?
    answer: Start at any blocked job, and keep moving to a blocked job that it requires. There always is one. As soon as a job repeats, the jobs since its first visit form a cycle.
  - question: How would you also return an order for the jobs that can run?
    answer: Record the jobs as they leave the queue. Each one comes after everything that it requires.
signals:
  - Checks which way a pair points before building the graph.
  - Starts with every job that requires nothing.
  - Notices that a job can be blocked without being on a cycle.
