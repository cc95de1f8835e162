from graphlib import CycleError, TopologicalSorter


# Wrong: leaves out letters that have no ordering constraint.
class Solution:
    def alien_order(self, words: list[str]) -> str:
        sorter: TopologicalSorter[str] = TopologicalSorter()
        for first, second in zip(words, words[1:]):
            if first.startswith(second) and first != second:
                return ""
            for a, b in zip(first, second):
                if a != b:
                    sorter.add(b, a)
                    break
        try:
            return "".join(sorter.static_order())
        except CycleError:
            return ""
