# Wrong: never completes a split, even when `s` itself is one of the words.
class Solution:
    def word_break(self, s: str, word_dict: list[str]) -> bool:
        splits = [False] * (len(s) + 1)
        for i in reversed(range(len(s))):
            for word in word_dict:
                if s.startswith(word, i):
                    splits[i] |= splits[i + len(word)]
        return splits[0]
