stages:
- approach: The job assumes every local time occurs once a day, but daylight saving time skips some and repeats others. Run at the day's first
    instant that reads the job's time or later. Fixing only spring, or assuming one-hour changes, is incomplete.
  facts:
  - question: How often does a job run?
    answer: A job runs exactly once on each of its days, unless it's paused.
    phrasings:
    - How many backups should there be?
    - What do the auditors expect?
  - question: What happens in a short month?
    answer: In a month that's too short, a monthly job runs on the last day.
    phrasings:
    - What about February?
    - What if there's no 31st?
  - question: Are date ranges inclusive?
    answer: Ranges include their first and last date.
    phrasings:
    - Does the last date count?
    - Does the first date count?
  followUps:
  - question: Why was the count off last fall?
    answer: The clocks went back, so a time like 1:30 occurred twice, and its job ran twice.
  - question: Which regression tests would you add?
    answer: I'd test both clock changes, a half-hour change and a change at midnight, and check that `next` agrees with `plan`.
