from collections import Counter


# Wrong: shrinks the window by at most one character per step.
class Solution:
    def min_window(self, s: str, t: str) -> str:
        missing = Counter(t)
        missing_in_all = len(t)
        best = ""
        start = 0
        for end, letter in enumerate(s, start=1):
            if missing[letter] > 0:
                missing_in_all -= 1
            missing[letter] -= 1
            if missing_in_all == 0:
                if not best or end - start < len(best):
                    best = s[start:end]
                missing[s[start]] += 1
                if missing[s[start]] > 0:
                    missing_in_all += 1
                start += 1
        return best
