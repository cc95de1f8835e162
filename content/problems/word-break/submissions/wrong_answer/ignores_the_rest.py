# Wrong: accepts any string that starts with a word, without checking the rest.
class Solution:
    def word_break(self, s: str, word_dict: list[str]) -> bool:
        splits = [False] * len(s) + [True]
        for i in reversed(range(len(s))):
            for word in word_dict:
                if s.startswith(word, i):
                    splits[i] = True
        return splits[0]
