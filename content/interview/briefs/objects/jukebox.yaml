stages:
- approach: Give each mode a comparator, and derive both display and playback from one ordering. Preserve arrival order for ties. Sorting the
    stored list in place loses that order when the mode changes.
- approach: Add one comparator by ascending length, with arrival order for ties. Common mistakes are copying the reversed comparator for popular
    songs and letting votes break ties.
  followUps:
  - question: What if no guest may play three songs in a row?
    answer: That depends on history, so I'd replace the comparator with a strategy that picks the next song.
  - question: Is sorting on every call too slow?
    answer: It's fine for a few hundred songs. For far more, I'd maintain a sorted set.
