class Node:
    def __init__(self) -> None:
        self.children = {}
        self.is_code = False


class Solution:
    def longest_codes(self, codes: list[str], numbers: list[str]) -> list[str]:
        root = Node()
        for code in codes:
            node = root
            for digit in code:
                if digit not in node.children:
                    node.children[digit] = Node()
                node = node.children[digit]
            node.is_code = True

        def look_up(phone: str) -> str:
            longest = 0
            node = root
            for i, digit in enumerate(phone):
                if digit not in node.children:
                    break
                node = node.children[digit]
                if node.is_code:
                    longest = i + 1
            return phone[:longest]

        return [look_up(phone) for phone in numbers]
