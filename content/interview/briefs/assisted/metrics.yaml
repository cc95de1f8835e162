stages:
- approach: Series keys depend on tag order, and last minus first ignores restarts. Use an order-independent key, and sum neighboring differences,
    counting the whole value after a drop. Joined strings can collide, and clamping drops to zero loses requests.
  facts:
  - question: What can tag values contain?
    answer: Tag values can be any text, including URLs and SQL.
    phrasings:
    - Can they have commas?
    - Are any characters reserved?
  - question: What if two points have the same time?
    answer: A series has one point per time, and the first to arrive wins.
    phrasings:
    - Can points repeat?
    - Which duplicate wins?
  - question: Does a range include its end?
    answer: A range includes its start, but not its end.
    phrasings:
    - Are bounds inclusive?
    - Which points are in range?
  hints:
  - Send the same tags in two orders. Then try a counter with 900, 950, and 25.
  - What identifies a series? How many requests came after the restart?
  - Key by a frozen set of tag pairs. Sum neighboring differences, and count the full value after a drop.
- approach: Select every series containing all requested tags, and merge counts, totals, minimums, and maximums before dividing. Common mistakes
    are averaging the averages and matching series that lack a requested tag.
  facts:
  - question: What if no tags are given?
    answer: With no tags, the chart combines every series of the metric.
    phrasings:
    - Is an empty filter allowed?
    - Can I chart a whole metric?
  - question: What does an empty step show?
    answer: A step without any points is `None`.
    phrasings:
    - Is no data zero?
    - What if all hosts are silent?
  - question: Does increase combine series, too?
    answer: '`increase` stays as it is, and needs the exact tags.'
    phrasings:
    - Should I change increase?
    - Is this only for charts?
  hints:
  - One host sends 10 three times, and another sends 410 once. What's the mean?
  - Which numbers can you combine without losing their weight?
  - Match tags as a subset, merge the summaries, and divide last.
- approach: Maintain a summary per series and minute, detect repeats in a dictionary, and index series by metric. Common mistakes are merging
    into a stored summary during a query and dropping late points as repeats.
  facts:
  - question: Do points arrive in order?
    answer: Points can arrive late and out of order. They count for their own time, from the next query on.
    phrasings:
    - Can I drop late points?
    - When must a late point show?
  - question: How late can a repeat arrive?
    answer: A point counts once, even if it's resent much later.
    phrasings:
    - Can I forget old points?
    - Does a late resend count?
  - question: Are times whole seconds?
    answer: Times are in seconds, and can have fractions.
    phrasings:
    - Can times have fractions?
    - What's the time unit?
  hints:
  - Chart one minute that has 10,000 points. What gets visited?
  - What could you compute as each point arrives?
  - Keep summaries per minute, index series by name, and merge into a fresh summary.
  followUps:
  - question: How would you add percentiles?
    answer: I'd keep a mergeable histogram per minute, because percentiles can't be averaged.
  - question: What if someone adds a user ID as a tag?
    answer: Every user becomes a series, so memory and query time explode. I'd cap the series per metric.
