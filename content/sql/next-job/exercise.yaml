name: The Next Job
kind: speed
difficulty: medium
minutes: 15
chapter: Make it fast
order: 40
aliases: [partial index, filtered index, job queue]
parameters:
  now: timestamp
values:
  now: [2025-03-11 12:00]
  jobs.state: [waiting, done, waiting, running]
  jobs.run_at: [2025-03-11 09:00, 2025-03-11 12:00, 2025-03-10 18:00, 2025-03-11 12:00:00.5, 2025-03-12 08:00]
calls:
  a time when many jobs are due: [2025-01-01 00:00]
  a time when no job is due: [2024-10-01 00:00]
hints:
  - How many of the 50,000 jobs can this query ever return?
  - An index on the state and the time makes the query fast. Which of its entries are never read?
  - "`CREATE INDEX` can have a `WHERE`. A row that doesn't match it gets no entry."
