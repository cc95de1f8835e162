# Wrong: accepts `endWord` even if it isn't in `wordList`.
from collections import deque
from string import ascii_lowercase


class Solution:
    def ladder_length(self, begin_word: str, end_word: str, word_list: list[str]) -> int:
        unvisited = {*word_list, end_word}
        queue = deque([(begin_word, 1)])
        while queue:
            word, length = queue.popleft()
            if word == end_word:
                return length
            for i in range(len(word)):
                for letter in ascii_lowercase:
                    neighbor = word[:i] + letter + word[i + 1 :]
                    if neighbor in unvisited:
                        unvisited.remove(neighbor)
                        queue.append((neighbor, length + 1))
        return 0
