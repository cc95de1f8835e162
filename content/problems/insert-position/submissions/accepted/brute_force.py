class Solution:
    def insert_positions(self, sorted: list[int], targets: list[int]) -> list[int]:
        return [sum(number < target for number in sorted) for target in targets]
