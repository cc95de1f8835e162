# Wrong: ends each piece at the last occurrence of its first letter, ignoring the other letters in
# it.
class Solution:
    def partition_labels(self, s: str) -> list[int]:
        last = {letter: i for i, letter in enumerate(s)}
        lengths = []
        start = end = 0
        for i, letter in enumerate(s):
            end = last[letter] if i == start else end
            if i == end:
                lengths.append(end - start + 1)
                start = end + 1
        return lengths
