clarifications:
  - question: How many accounts and links are there?
    answer: There are up to 2,000 accounts and 1 to 5,000 distinct links. In the follow-up, there are up to 200,000 of each, and there may be duplicate links, or none at all.
    phrasings:
      - How many nodes are there?
      - Are there duplicate edges?
      - Can the list of links be empty?
  - question: If a is linked to b and b is linked to c, do all three belong to one person?
    answer: Links are transitive. All accounts that are connected, directly or indirectly, belong to one person.
    phrasings:
      - Are links transitive?
      - Do indirect links count?
  - question: Does an account without links count?
    answer: It counts as a person with a single account. Don't assume that the graph is connected.
    phrasings:
      - Is the graph connected?
      - What about isolated accounts?
  - question: Do you need to know which accounts belong together?
    answer: Just return the number of people for now.
    phrasings:
      - Should I return the groups?
      - Is the count enough?
  - question: Do I get all links up front, or do they arrive one at a time?
    answer: You have all links from the start. We can talk about a stream afterward.
    phrasings:
      - Is the graph static?
      - Will links be added later?
hints:
  - Start the first example with six accounts and no links. How many people are there? Now add the links one by one. When does the number change?
  - A link lowers the number by one, unless both accounts already belong to the same person. How can you find that out quickly?
  - Give each group a representative. Two accounts are in the same group if they have the same representative, and merging two groups means that one representative now points to the other.
  - Use union-find with union by size and path compression. Or build an adjacency list, run a depth-first search from each account you haven't visited, and count the searches.
followUps:
  - question: Links arrive one at a time, and you need the current number after each one. What changes?
    answer: Nothing with union-find. It processes one link at a time anyway, so return the running count. A search would have to start over.
  - question: What if links can be removed again, say, because a phone number gets a new owner?
    answer: Union-find can't split groups. Rebuild the affected group with a search. If you know all events in advance, you can process them offline, with a union-find that can undo its latest merges.
  - question: There are 10 billion links, spread over 100 machines. How do you count?
    answer: Run union-find on each machine and keep only the links that merged two groups. That leaves at most accounts - 1 links per machine. Then merge these much smaller lists.
signals:
  - Recognizes the problem as counting the connected components of an undirected graph.
  - Counts accounts that don't appear in any link.
  - Thinks about recursion depth, or about the height of the union-find trees.
