# Wrong: checks whether a word appears anywhere in the rest of the string instead of at its start.
class Solution:
    def word_break(self, s: str, word_dict: list[str]) -> bool:
        splits = [False] * len(s) + [True]
        for i in reversed(range(len(s))):
            for word in word_dict:
                if word in s[i:]:
                    splits[i] |= splits[i + len(word)]
        return splits[0]
