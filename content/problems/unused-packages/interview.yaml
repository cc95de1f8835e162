clarifications:
  - question: Can the dependencies form a cycle?
    answer: They can form cycles. Every package on a cycle is required by another one, so all of them stay.
    phrasings:
      - Can two packages require each other?
      - Does the cleanup remove an unused cycle?
  - question: Does the order of the removals matter?
    answer: Every order removes the same packages in the end.
    phrasings:
      - Which package goes first?
      - What if several packages can be removed?
  - question: Can a pinned package be required by others?
    answer: Any package can be pinned, and it stays even if everything that requires it is gone.
    phrasings:
      - Can a pinned package ever be removed?
      - Can a pinned package have dependencies?
  - question: What about a package that no pair mentions?
    answer: Nothing requires it, so the cleanup removes it unless it's pinned.
    phrasings:
      - Can the list of dependencies be empty?
      - Does every package have a dependency?
hints:
  - In the first example, which package can go first? Why does that free package 4, but not package 2?
  - For each package, count the installed packages that require it. Which counts change when you remove a package?
  - Keep track of the packages whose count has dropped to 0. How can you make sure that a pinned package never gets there?
  - Use a topological sort with Kahn's algorithm, where the indegree is the number of packages that require this one. Add 1 for a pin, and count the packages that leave the queue.
followUps:
  - question: How would you also remove cycles that no pinned package needs?
    answer: Search from all pinned packages along their dependencies, and remove everything that the search doesn't reach. That's how a mark-and-sweep garbage collector works.
  - question: What if packages get unpinned one by one, with a cleanup after each?
    answer: Keep the counts. Unpinning subtracts 1, and if the count drops to 0, you run the same loop from that package. All cleanups together take O(V + E).
signals:
  - Counts who requires each package, rather than what it requires.
  - Protects pinned packages both at the start and when their count drops.
  - Explains why packages on a cycle stay.
