# Practice for the debrief. The answers are shuffled.
questions:
  - id: series
    ask: A counter has labels for 100 servers, 20 endpoints and 5 status codes. How many series can it have?
    right: 10,000, one per combination
    wrong:
      - say: 125, one per label value
        reply: Labels multiply. Each server has each endpoint with each status.
      - say: 100, one for each server that reports
        reply: The other two labels split each server's count further.
      - say: 1, because it's a single counter
        reply: You couldn't graph one endpoint if all shared a series.
  - id: rules
    ask: Where should a rule read the last five minutes?
    right: From memory that's fed without going through storage
    wrong:
      - say: From the database, which has every sample
        reply: When it hangs or falls behind, your alerts go blind.
      - say: From a cache that loads from the database
        reply: New samples would still have to pass through the database.
      - say: From a read replica of its own
        reply: A replica only gets what the primary has managed to write.
  - id: absent
    ask: The rule is “error rate above 5%”, and the service stops reporting. What should happen?
    right: An alert about the missing data
    wrong:
      - say: Nothing, since no errors were reported
        reply: A dead service reports no errors either.
      - say: The rule keeps using the last value
        reply: That value was healthy, so nobody would be paged.
      - say: The gap is filled with zeros
        reply: Zero errors looks like perfect health.
  - id: counter
    ask: Why do servers report a running total of requests?
    right: A lost report loses no counts
    wrong:
      - say: A total survives the server's restart
        reply: It goes back to zero, and queries have to detect that.
      - say: Totals need fewer series than rates do
        reply: The labels decide how many series there are.
      - say: It keeps the servers' clocks from mattering
        reply: A rate still divides by the time between samples.
  - id: percentile
    ask: How do you get the p99 latency of 100 servers?
    right: Add up their histogram buckets first
    wrong:
      - say: Average the p99 of all the servers
        reply: An average of percentiles isn't a percentile of the requests.
      - say: Take the highest p99 of any server
        reply: That server may have handled ten requests.
      - say: Weight each server's p99 by its traffic
        reply: The p99 alone doesn't say how the other requests are distributed.
  - id: cache
    ask: A thousand people graph “the last hour”, each at a different moment. What lets them share a cached result?
    right: Rounding the time range
    wrong:
      - say: Keeping results for longer
        reply: Their ranges differ by milliseconds, so the keys never match.
      - say: Leaving the time range out of the key
        reply: Someone who asks for last week would get the last hour.
      - say: Giving the cache more memory
        reply: It would hold more results that nobody asks for again.
