# Wrong: only changes letters to match `endWord`, so it misses ladders that need a detour.
from collections import deque


class Solution:
    def ladder_length(self, begin_word: str, end_word: str, word_list: list[str]) -> int:
        unvisited = set(word_list)
        queue = deque([(begin_word, 1)])
        while queue:
            word, length = queue.popleft()
            if word == end_word:
                return length
            for i in range(len(word)):
                for letter in end_word[i]:
                    neighbor = word[:i] + letter + word[i + 1 :]
                    if neighbor in unvisited:
                        unvisited.remove(neighbor)
                        queue.append((neighbor, length + 1))
        return 0
