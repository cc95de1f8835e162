stages:
- approach: Moving, transferring or swapping changes an appointment's hash code while it's a key in the calendar and the reminders. Use identity
    with an explicit slot lookup, or remove and reinsert it in both. Patching only cancellation leaves the double bookings.
  facts:
  - question: When does a slot open up again?
    answer: A slot is open as soon as its appointment leaves it.
    phrasings:
    - Can a slot be reused?
    - When can I rebook a slot?
  - question: Can a canceled appointment change?
    answer: A canceled appointment can't be changed.
    phrasings:
    - Is canceling final?
    - Can I move it after canceling?
  - question: How are lists sorted?
    answer: Lists are sorted by time, then by doctor.
    phrasings:
    - What's the output order?
    - Who is listed first?
  followUps:
  - question: Why did the day's list still show the appointment?
    answer: Iteration visits every bucket. A lookup uses the new hash code, but the entry was stored under the old one.
  - question: How would you prevent this kind of bug?
    answer: I'd use only immutable keys, such as the appointment number or a slot value.
