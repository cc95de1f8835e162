# Wrong: deletes every occurrence of one word after another instead of trying different splits.
class Solution:
    def word_break(self, s: str, word_dict: list[str]) -> bool:
        for word in word_dict:
            s = s.replace(word, "")
        return not s
