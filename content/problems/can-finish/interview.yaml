clarifications:
  - question: Can the same dependency be listed more than once?
    answer: All pairs are distinct.
    phrasings:
      - Are there duplicates?
      - Are the pairs unique?
  - question: Can there be jobs without any dependencies, or separate groups of jobs?
    answer: Don't assume that the graph is connected. Some jobs may not appear in any dependency.
    phrasings:
      - Is the graph connected?
      - Does every job appear in a pair?
  - question: Can jobs run in parallel?
    answer: It doesn't matter. If all jobs can finish in parallel, they can also finish one at a time.
    phrasings:
      - How many workers are there?
      - Do we run one job at a time?
  - question: If some jobs can't finish, do you want to know which ones?
    answer: Just return true or false for now, even if there's a cycle.
    phrasings:
      - Should I return the cycle?
      - Is true or false enough?
  - question: How many jobs and dependencies are there?
    answer: There are up to 2,000 jobs and 5,000 dependencies, or 100,000 and 200,000 in the follow-up. All jobs may form a single chain.
    phrasings:
      - How many nodes are there?
      - How large is the graph?
      - How long can a chain of dependencies get?
hints:
  - Draw the second example as a graph, with an arrow from each job to the jobs that wait for it. What keeps jobs 1, 2, and 3 from starting?
  - They form a cycle. So you need to find out whether a directed graph contains a cycle. Which jobs can you rule out right away?
  - A job that waits for nothing can't be on a cycle. Run it and remove it from the graph. Which jobs can run next, and what do you have to count to find them quickly?
  - Use topological sorting with Kahn's algorithm. Keep the indegree of each job, which is the number of unfinished jobs it waits for, and put jobs with indegree 0 in a queue. If the queue runs empty before all jobs have finished, there's a cycle. A depth-first search with three states works too.
followUps:
  - question: How would you report the cycle, so that someone can fix it?
    answer: Run a depth-first search and keep the current path. When you reach a job that's already on the path, the cycle is the part of the path from that job to the end.
  - question: Dependencies are added one at a time, and you have to reject any that would create a cycle. Do you check the whole graph each time?
    answer: No. Adding `[job, required]` creates a cycle only if `required` already depends on `job`, directly or indirectly. One search from `required` along its dependencies tells you. To keep most of these searches short, maintain a topological order and search only the part between the two jobs.
  - question: Some dependencies are optional. What's the minimum number you have to drop to break all cycles?
    answer: That's the feedback arc set problem, which is NP-hard. Find the strongly connected components first, because only dependencies inside a component can be on a cycle. The components are often small enough for an exhaustive search or a heuristic.
signals:
  - Says which way the edges point before writing code.
  - Recognizes the problem as cycle detection in a directed graph.
  - Covers every component, not just the jobs connected to job 0.
  - With depth-first search, explains why two states aren't enough, and thinks about recursion depth.
