from itertools import pairwise


class Solution:
    def suffix_array(self, text: str) -> list[list[int]]:
        order = sorted(range(len(text)), key=lambda start: text[start:])
        lengths = [0]
        for a, b in pairwise(order):
            common = 0
            while max(a, b) + common < len(text) and text[a + common] == text[b + common]:
                common += 1
            lengths.append(common)
        return [order, lengths]
