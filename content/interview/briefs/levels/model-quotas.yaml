stages:
- approach: Record accepted requests by ID, and sum a user's tokens on demand or keep a running total. A common mistake is tracking IDs per user,
    although all users share them.
- approach: Filter requests by the window, sum per user, and sort by descending tokens, then by name. Common mistakes are including a request
    exactly one window old and discarding requests that a longer window needs.
- approach: Compute the room at any given time from the request history. For `retryAt`, try now and each time a request leaves the window. Common
    mistakes are waiting only for the oldest request and returning negative room.
- approach: Store each request's original time and team, and let settling change only its tokens. Check both limits, each with its own window.
    Common mistakes are summing a team's current members and recording the difference at settlement time.
  followUps:
  - question: How would you bound memory?
    answer: I'd cap the window length, keep sums for short time slices, and expire old IDs. That gives up some precision.
  - question: What changes with several servers?
    answer: Checking both limits and recording the request must be atomic, or two servers can spend the same tokens.
