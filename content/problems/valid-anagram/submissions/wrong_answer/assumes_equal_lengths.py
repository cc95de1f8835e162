# Wrong: compares the sorted strings position by position without checking their lengths.
class Solution:
    def is_anagram(self, s: str, t: str) -> bool:
        first, second = sorted(s), sorted(t)
        return all(char == second[i] for i, char in enumerate(first))
