class Solution:
    def fill_disk(self, sizes: list[int], capacity: int) -> int:
        def best(i: int, room: int) -> int:
            if i == len(sizes):
                return 0
            leave = best(i + 1, room)
            if sizes[i] > room:
                return leave
            return max(leave, sizes[i] + best(i + 1, room - sizes[i]))

        return best(0, capacity)
