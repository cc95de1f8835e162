clarifications:
  - question: Should I include courses that have no prerequisites?
    answer: The result contains every course exactly once, including those that don't appear in any pair.
    phrasings:
      - What about courses that no pair mentions?
      - Is every course part of the result?
  - question: Do you prefer a particular order?
    answer: Any valid order is fine.
    phrasings:
      - Should smaller numbers come first?
      - How do I break ties?
  - question: Can the same pair be listed twice?
    answer: All pairs are distinct.
    phrasings:
      - Are there duplicates?
      - Are the pairs unique?
  - question: How many courses are there?
    answer: There are up to 2,000 courses, or 100,000 in the follow-up. All of them may form a single chain.
    phrasings:
      - How large is the graph?
      - How long can a chain of prerequisites be?
      - Is recursion safe here?
      - How many nodes are there?
  - question: If there's no valid order, do you want to know why?
    answer: If there's a cycle, an empty list is enough.
    phrasings:
      - Should I return the cycle?
      - Do I report the courses that can't be taken?
hints:
  - Draw the first example as a graph, with an arrow from each course to the courses that require it. Which courses can you take first?
  - Take one of them. For which courses does that change anything?
  - For each course, keep the number of prerequisites you haven't finished yet, and a list of the courses that require it. When can you add a course to the order?
  - Use topological sorting with Kahn's algorithm. Put all courses with indegree 0 in a queue, and reduce the indegrees of the courses that depend on the one you take. If the queue runs empty too early, there's a cycle.
followUps:
  - question: Several people can take courses in parallel, and each course takes a week. What's the minimum number of weeks?
    answer: "It's the number of courses on the longest chain. Process the queue level by level: everything in the queue at the start of a week can be taken in that week."
  - question: How would you report the courses that block each other?
    answer: Start at any course that's left over, and keep going to one of its prerequisites that's also left over. Sooner or later, a course repeats. The part between its two visits is a cycle.
  - question: How do you get the lexicographically smallest order?
    answer: Replace the queue with a min-heap, so that you always take the available course with the smallest number. That takes O(V log V + E) time.
signals:
  - Says which way the edges point before writing code.
  - Explains how a cycle shows up in the algorithm.
  - Includes courses that don't appear in any pair.
  - Realizes that recursion can be 100,000 calls deep.
