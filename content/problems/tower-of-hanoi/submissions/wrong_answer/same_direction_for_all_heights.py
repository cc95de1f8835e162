# Wrong: moves the crates to the spare stack instead of `target` when their number is even.
class Solution:
    def tower_moves(self, crates: int, source: int, target: int) -> list[list[int]]:
        places = [source, 6 - source - target, target]
        return [
            [places[(i & (i - 1)) % 3], places[((i | (i - 1)) + 1) % 3]]
            for i in range(1, 1 << crates)
        ]
