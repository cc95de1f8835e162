# Wrong: extends each piece only once, without checking whether the added letters appear again
# later.
class Solution:
    def partition_labels(self, s: str) -> list[int]:
        lengths, start = [], 0
        while start < len(s):
            end = max(s.rfind(letter) for letter in set(s[start : s.rfind(s[start]) + 1]))
            lengths.append(end - start + 1)
            start = end + 1
        return lengths
