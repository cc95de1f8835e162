stages:
- approach: '`OnCall` can return the team''s own slice, and `calls` appends the backup to it. With spare capacity, shifts share that array, and
    the last backup wins. Copy before returning or appending. A fix for only one team size hides the symptom.'
  facts:
  - question: What if the lead is away?
    answer: The backup is added even if they're away, but not if they're already on the list.
    phrasings:
    - Is an absent backup listed?
    - Can the backup appear twice?
  - question: How long is someone away?
    answer: Someone who's away is out for both shifts of that day, in every team.
    phrasings:
    - Does away cover nights?
    - Does away apply to every team?
  - question: When does a swap apply?
    answer: Swaps apply in order, and only if both people are on that shift's list.
    phrasings:
    - Can I swap with someone absent?
    - Does swap order matter?
  followUps:
  - question: Why did it start when Chi joined?
    answer: With two people, the slice was full, so `append` copied it. With three, it had a spare slot.
  - question: Which regression test would you add?
    answer: I'd plan day and night shifts for teams of one to eight, and check the lists only after all are built.
