clarifications:
  - question: Should I return the warehouse or the distance to it?
    answer: Return only the distances, so ties between warehouses don't matter.
    phrasings: ["What if two warehouses are equally close?", "Do you need to know which warehouse is nearest?"]
  - question: What about a town that has a warehouse?
    answer: Its distance is 0, even if it has no roads.
    phrasings: ["Does a town's own warehouse count?", "What should I return for the warehouses themselves?"]
  - question: How many warehouses can there be?
    answer: There's at least one, and every town could have one.
    phrasings: ["Can the list of warehouses be empty?", "Is the number of warehouses small?"]
  - question: Does nearest mean the fewest roads?
    answer: Nearest means the fewest miles, no matter how many roads that takes.
    phrasings: ["Is distance the sum of the lengths?", "Do all the roads count the same?"]
hints:
  - Suppose the first example had only the warehouse in town 0. Where would you start a search to get every distance at once?
  - You could search from each warehouse and keep each town's smallest distance. How much work is that with 10,000 warehouses?
  - Imagine that a truck leaves every warehouse at the same moment. Only the first truck to reach a town matters. How would you start that search?
  - Use multi-source Dijkstra. Push every warehouse with a total of 0 before the loop starts, and record a town's distance the first time you pop it.
followUps:
  - question: What if you also need to know which warehouse is nearest?
    answer: Store the warehouse in each heap entry, and pass it on to the neighbors. Record it along with the distance.
  - question: What if the roads are one-way?
    answer: To get the distance from each town to a warehouse, reverse every road before you search from the warehouses.
signals:
  - Searches from the warehouses instead of from each town.
  - Puts all the warehouses into one heap, and explains why one search is enough.
  - Tests a town without roads, both with and without a warehouse.
