# Practice for the debrief. The answers are shuffled.
questions:
  - id: due
    ask: Which jobs does the timer ask the database for?
    right: All whose next time is now or earlier
    wrong:
      - say: All whose next time is this second
        reply: If the timer misses one tick, those jobs never run.
      - say: All whose cron expression matches the clock
        reply: You'd evaluate every job on every tick, and still lose the ticks that you miss.
      - say: All that changed since the last poll
        reply: A daily job can be due without having changed for a year.
  - id: key
    ask: What's the idempotency key of a call to a recurring job?
    right: The job's ID and its scheduled time
    wrong:
      - say: The job's ID, which never changes
        reply: Tomorrow's run would be dropped as a duplicate of today's.
      - say: The job's ID and the attempt number
        reply: Each retry would look like new work.
      - say: The job's ID and the time of the call
        reply: A retry happens later, so it would get another key.
  - id: lease
    ask: A worker's lease has expired. What do you know?
    right: Only that it didn't renew
    wrong:
      - say: That the worker has crashed
        reply: It may be paused, or cut off from the database.
      - say: That its job didn't take effect
        reply: It may have finished just before it went silent.
      - say: That it won't write anything more
        reply: A paused worker wakes up believing that it still holds the lease.
  - id: next
    ask: An hourly job was due at 9:00, started at 9:02 and finished at 9:03. When is it due next?
    right: At 10:00, an hour after it was last due
    wrong:
      - say: At 10:02, an hour after it started
        reply: Every delay would shift the schedule for good.
      - say: At 10:03, an hour after it finished
        reply: The job would drift by its own duration every time.
      - say: At 9:58, to make up for the delay
        reply: Starting early is wrong too. Its data may not be there yet.
  - id: zone
    ask: A job runs at 9 a.m. in New York every day. What do you store?
    right: The rule, the zone's name and the next time
    wrong:
      - say: The time in UTC, and an interval of 24 hours
        reply: It would be an hour off after the clocks change.
      - say: The rule, and an offset of minus five hours
        reply: New York's offset changes twice a year.
      - say: The rule, to be read in the server's time zone
        reply: Moving a server would move everyone's jobs.
  - id: handoff
    ask: The timer advances a job's next time, and crashes before it enqueues the run. What saves that run?
    right: A run row from the same transaction
    wrong:
      - say: The queue's redelivery of the message
        reply: The queue never got a message.
      - say: The standby timer's next poll of jobs
        reply: The job no longer looks due.
      - say: The owner's idempotency key
        reply: A key prevents a second run. It can't start a first one.
