from graphlib import CycleError, TopologicalSorter
from itertools import combinations


# Follow-up: compares each word with all later ones: w²/2 pairs.
class Solution:
    def alien_order(self, words: list[str]) -> str:
        before: dict[str, set[str]] = {letter: set() for word in words for letter in word}
        for first, second in combinations(words, 2):
            for a, b in zip(first, second):
                if a != b:
                    before[b].add(a)
                    break
            else:
                if len(first) > len(second):
                    return ""
        try:
            return "".join(TopologicalSorter(before).static_order())
        except CycleError:
            return ""
