# Wrong: lets a later word that fits overwrite a split that already worked.
class Solution:
    def word_break(self, s: str, word_dict: list[str]) -> bool:
        splits = [False] * len(s) + [True]
        for i in reversed(range(len(s))):
            for word in word_dict:
                if s.startswith(word, i):
                    splits[i] = splits[i + len(word)]
        return splits[0]
