# Practice for the debrief. The answers are shuffled.
questions:
  - id: funnel
    ask: How do you get from 10 million jobs to the 300 that the model scores?
    right: Merge a few cheap searches for this member
    wrong:
      - say: Take the 300 with the most clicks today
        reply: A nurse and a welder would get the same candidates.
      - say: Draw a fresh random sample for each page view
        reply: Almost none of them would suit the member.
      - say: Let the model score them all overnight
        reply: That's 10 million scores for each of 200 million members.
  - id: fallback
    ask: The model hasn't answered in time. What do you return?
    right: The candidates, in retrieval order
    wrong:
      - say: An error, so that the browser retries
        reply: The retry meets the same model, and you had usable jobs in hand.
      - say: The result of one more call to the model
        reply: There's no time left, and the other servers run the same release.
      - say: An empty list, with a success status
        reply: To the member, that's the same as an error.
  - id: alert
    ask: Your fallback works. Which number tells you that the model is down?
    right: The share of pages that it ranked
    wrong:
      - say: The share of pages that fail
        reply: The fallback keeps that at zero.
      - say: The p99 latency of the whole page
        reply: Once the circuit breaker opens, pages get faster.
      - say: The number of pages per second
        reply: Members keep opening the site either way.
  - id: closed
    ask: Candidates are precomputed every night. Where do you remove jobs that closed this morning?
    right: In a filter on every request
    wrong:
      - say: In the next night's batch run
        reply: Members would apply for closed jobs all day.
      - say: In the model, by giving them a low score
        reply: The fallback skips the model, and would show them.
      - say: In every saved list, when a job closes
        reply: One job can be in millions of lists.
  - id: training
    ask: Which feature values do you train on for a click from last Tuesday?
    right: Those logged when the page was ranked
    wrong:
      - say: The current ones from the feature store
        reply: They already include that click, so the model would learn from the answer.
      - say: Those in Tuesday night's snapshot
        reply: It was taken after the click, so it leaks the answer.
      - say: Each one's average over that week
        reply: Production never sees such averages, and they include the future.
  - id: test
    ask: How do you split traffic to compare two models?
    right: By a hash of the member's ID
    wrong:
      - say: At random for every page view
        reply: A member sees both, and you can't tell which one led to an application.
      - say: One model this week, the other next week
        reply: You'd also measure holidays and the job market.
      - say: One model in each data center
        reply: They serve different countries, with different jobs.
