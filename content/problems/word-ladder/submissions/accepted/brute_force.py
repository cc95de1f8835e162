from collections import deque


class Solution:
    def ladder_length(self, begin_word: str, end_word: str, word_list: list[str]) -> int:
        lengths = {begin_word: 1}
        queue = deque([begin_word])
        while queue:
            word = queue.popleft()
            for other in word_list:
                if other not in lengths and sum(a != b for a, b in zip(word, other)) == 1:
                    lengths[other] = lengths[word] + 1
                    queue.append(other)
        return lengths.get(end_word, 0)
