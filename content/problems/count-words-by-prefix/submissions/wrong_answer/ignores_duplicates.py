# Wrong: counts a repeated word only once.
class Node:
    def __init__(self) -> None:
        self.children = {}
        self.count = 0  # words that start with this prefix


class Solution:
    def count_by_prefix(self, words: list[str], prefixes: list[str]) -> list[int]:
        root = Node()
        for word in set(words):
            node = root
            for char in word:
                if char not in node.children:
                    node.children[char] = Node()
                node = node.children[char]
                node.count += 1

        def look_up(prefix: str) -> int:
            node = root
            for char in prefix:
                if char not in node.children:
                    return 0
                node = node.children[char]
            return node.count

        return [look_up(prefix) for prefix in prefixes]
