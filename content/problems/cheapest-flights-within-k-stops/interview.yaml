clarifications:
  - question: Can there be several flights between the same two cities?
    answer: Start with at most one in each direction. As a follow-up, there may be several, at different prices.
    phrasings:
      - Are there duplicate flights?
      - Is there at most one flight per pair?
  - question: If two trips cost the same, does the number of stops matter?
    answer: Only the price matters, as long as the trip stays within the limit.
    phrasings:
      - Do you prefer trips with fewer stops?
      - How do I break ties?
  - question: Can the trip visit a city twice?
    answer: Cycles are allowed, but they never make a trip cheaper, because all prices are positive.
    phrasings:
      - Are cycles allowed?
      - Can I come back to a city?
  - question: Do departure times matter?
    answer: Ignore times. You can always catch the next flight.
    phrasings:
      - Is there a schedule?
      - Can I miss a connection?
hints:
  - In the first example, the cheapest way to get to city 2 goes through city 1. Why doesn't it help with only one stop?
  - So the lowest price for a city isn't enough. What else do you have to know about how you got there?
  - Suppose you know the lowest price to each city with at most two flights. How do you get the prices with at most three?
  - Use the Bellman-Ford algorithm with a limited number of rounds. In each round, try every flight once, and use only the prices from the round before. You need stops + 1 rounds.
followUps:
  - question: How would you return the route, too?
    answer: For each round and each city, store the flight that led to the lowest price. Then walk back from the target, one round at a time. A single predecessor per city isn't enough, because a later round may replace it.
  - question: There are millions of flights, but only a few leave each city. Is there something better than trying all of them in every round?
    answer: Keep an adjacency list, and in each round, only look at flights from cities that got cheaper in the round before. You can also use Dijkstra's algorithm on pairs of city and number of flights, and stop when you reach the target.
signals:
  - Notices that the cheapest path to a city may use up too many stops.
  - Converts stops to flights correctly.
  - Keeps the prices of the previous round separate from the new ones.
