clarifications:
  - question: Can the calls form a cycle?
    answer: The calls can form cycles, and two services can call each other.
    phrasings:
      - Is the graph acyclic?
      - Can two services depend on each other?
  - question: Does a service fail if its caller fails?
    answer: A failure spreads only from a service to those that call it.
    phrasings:
      - Which way does a failure spread?
      - Are the calls directed?
  - question: What if a service also calls one that still works?
    answer: One failing callee is enough to make a service fail.
    phrasings:
      - Do all of its callees have to fail?
      - Can a service fall back on another one?
  - question: Does the broken service count?
    answer: The broken service counts, so the result is at least 1.
    phrasings:
      - Can the result be 0?
      - What if nobody calls the broken service?
hints:
  - In the first example, which services fail right after service 3? Which one fails after those?
  - Each time a service fails, you need to know who calls it. How can you store the calls so that you can look that up?
  - Service 0 calls two services that fail. How do you make sure that you count it only once?
  - Build an adjacency list from each service to its callers. Run a depth-first search from the broken service, and count the services that you mark.
followUps:
  - question: What if several services break at once?
    answer: Mark and push all of them before the loop starts. They share one visited set, so it still takes O(V + E).
  - question: What if a service only fails when everything that it calls has failed?
    answer: Count the working callees of each service. Subtract one whenever a callee fails, and push the service when its count drops to 0.
signals:
  - Works out the direction of the edges before writing code.
  - Searches once from the broken service instead of once from every service.
  - Marks services, so that cycles and shared callers count only once.
