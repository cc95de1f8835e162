clarifications:
  - question: Can I drive through other towns?
    answer: A route can use any number of roads, and pass through any towns.
    phrasings:
      - Does it have to be a direct road?
      - Do indirect connections count?
  - question: Does a check see roads that come later in the list?
    answer: A check sees only the roads that come before it in the list.
    phrasings:
      - Can I build all roads first?
      - Does the order of the events matter?
  - question: Does building a road add anything to the result?
    answer: The result has one entry per check, and none for roads.
    phrasings:
      - How long is the result?
      - What do I return for a road?
  - question: Can a road be closed again?
    answer: Once a road is built, it stays open in both directions.
    phrasings:
      - Are roads ever removed?
      - Can a road be one-way?
hints:
  - In the first example, which towns can reach each other just before the first check? And just before the second?
  - A check doesn't ask for the route. What's the least that you need to know about each town to answer it?
  - Let one town represent each group of connected towns. How do you answer a check then, and what does a new road change?
  - Use union-find. For every event, find the roots of both towns. For a check, report whether they're equal. For a road, merge them if they differ.
followUps:
  - question: What if the towns have names instead of numbers?
    answer: Use a hash map to give each name the next free number the first time you see it. The rest stays the same.
  - question: What if a check also asks for the fewest roads between the two towns?
    answer: Union-find doesn't store routes. Keep an adjacency list, too, and run a breadth-first search if the roots are equal. That takes O(n + m) per check.
signals:
  - Handles the events in order, without a new search for each check.
  - Compares roots rather than parents.
  - Keeps the trees flat with union by size or path compression.
