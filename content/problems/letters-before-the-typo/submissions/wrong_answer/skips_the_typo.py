# Wrong: skips a wrong letter and keeps counting.
class Node:
    def __init__(self) -> None:
        self.children = {}


class Solution:
    def letters_before_typo(self, words: list[str], typed: list[str]) -> list[int]:
        root = Node()
        for word in words:
            node = root
            for char in word:
                if char not in node.children:
                    node.children[char] = Node()
                node = node.children[char]

        def look_up(text: str) -> int:
            node = root
            accepted = 0
            for char in text:
                if char in node.children:
                    node = node.children[char]
                    accepted += 1
            return accepted

        return [look_up(text) for text in typed]
