# Wrong: allows each word only once, even if `words` lists it several times.
from collections import Counter


class Solution:
    def find_substring(self, s: str, words: list[str]) -> list[int]:
        width = len(words[0])
        needed = Counter(set(words))
        starts = []
        for offset in range(width):
            window = Counter()
            left = offset
            for right in range(offset + width, len(s) + 1, width):
                word = s[right - width:right]
                window[word] += 1
                while window[word] > needed[word]:
                    window[s[left:left + width]] -= 1
                    left += width
                if right - left == width * len(words):
                    starts.append(left)
        return starts
