# Wrong: assumes every group has two letters.
class Solution:
    def expand(self, s: str) -> list[str]:
        options = []
        start = 0
        while start < len(s):
            last = s.index("}", start) if s[start] == "{" else start
            letters = s[start:last + 1].strip("{}").split(",")
            options.append(sorted(letters[:2]))
            start = last + 1

        words = []
        word = [""] * len(options)

        def build(position: int) -> None:
            if position == len(word):
                words.append("".join(word))
                return
            for letter in options[position]:
                word[position] = letter
                build(position + 1)

        build(0)
        return words
