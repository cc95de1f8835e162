stages:
- approach: Quiet hours that cross midnight never match, and a gateway exception ends the tick. Handle both kinds of range, and skip a failed
    user for that tick. Common mistakes break daytime ranges or let that user's later reminders overtake.
  facts:
  - question: Do quiet hours include their end?
    answer: Quiet hours include their start, but not their end.
    phrasings:
    - Are the bounds inclusive?
    - What happens exactly at the start?
  - question: Do urgent reminders respect quiet hours?
    answer: Only urgent reminders go out during quiet hours.
    phrasings:
    - Can anything wake a user?
    - What goes out during quiet hours?
  - question: When do we retry?
    answer: If the gateway fails, we try again at the next tick.
    phrasings:
    - Is there a backoff?
    - Is a failed reminder dropped?
  - question: What if quiet hours start and end at the same time?
    answer: Equal start and end times mean that the user has no quiet hours.
    phrasings:
    - Do equal times mean all day?
    - Can quiet hours be empty?
  hints:
  - Test 3 a.m. against quiet hours from 10 p.m. to 7 a.m. Then make one phone fail.
  - Does your check also work for daytime hours? What happens to that phone's next reminder?
  - Handle wrapping ranges separately. Catch failures, and skip that user for the rest of the tick.
- approach: Keep a local date and count per user, and increment it only after delivering a nonurgent reminder. Common mistakes are using the UTC
    date and spending the allowance before the gateway succeeds.
  facts:
  - question: When does the day reset?
    answer: The limit applies to each calendar day in the user's time zone.
    phrasings:
    - Is it a rolling 24 hours?
    - Which time zone counts?
  - question: Do urgent reminders count?
    answer: Urgent reminders neither count toward the limit nor wait for it.
    phrasings:
    - Does the limit block them?
    - Are any reminders exempt?
  - question: What happens above the limit?
    answer: Reminders over the limit wait for the next day.
    phrasings:
    - Are extra reminders dropped?
    - When do the rest go out?
  hints:
  - Give a user in Los Angeles a limit of one, and let the first attempt fail.
  - When does their day end, and when has a reminder been delivered?
  - Store a local date and count per user, and update it after a successful nonurgent delivery.
- approach: Index reminders by due time, preserving scheduling order for ties, and by ID. A tick visits only what's due. Common mistakes are a
    sorted set that drops equal times and leaving a replaced reminder in the time index.
  facts:
  - question: Can reminders be due at the same time?
    answer: Reminders can share a due time. A user's ties go in scheduling order, and only urgent ones may overtake.
    phrasings:
    - Are due times unique?
    - What about ties?
  - question: What if an id is scheduled again?
    answer: Scheduling an id that's still waiting replaces that reminder.
    phrasings:
    - How are reminders moved?
    - Do both versions go out?
  - question: Must it be thread-safe?
    answer: One thread does all the scheduling, canceling, and ticking.
    phrasings:
    - Can calls overlap?
    - Who calls tick?
  hints:
  - Schedule two reminders for 9:00, and move one. What gets scanned?
  - You need to find reminders both by time and by id.
  - Keep a sorted map of time buckets and a map by id, and always update both.
  followUps:
  - question: What if the gateway delivers but times out?
    answer: Our retry would send a duplicate. I'd include a delivery ID so the gateway or phone can drop it.
  - question: How would you use several servers?
    answer: I'd shard by user, which keeps each user's order and daily count in one place.
