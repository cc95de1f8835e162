# Wrong: ends a piece at any letter's last occurrence, even if other letters in it appear again
# later.
class Solution:
    def partition_labels(self, s: str) -> list[int]:
        last = {letter: i for i, letter in enumerate(s)}
        lengths = []
        start = end = 0
        for i, letter in enumerate(s):
            end = last[letter]
            if i == end:
                lengths.append(end - start + 1)
                start = end + 1
        return lengths
