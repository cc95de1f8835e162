class Solution:
    def first_repeat(self, ids: list[int], k: int) -> int:
        recent: set[int] = set()  # the IDs at the previous k indices
        for position, current in enumerate(ids):
            if position > k:
                recent.remove(ids[position - k - 1])
            if current in recent:
                return position
            recent.add(current)
        return -1
