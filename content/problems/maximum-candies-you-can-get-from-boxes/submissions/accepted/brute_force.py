class Solution:
    def max_candies(
        self,
        status: list[int],
        candies: list[int],
        keys: list[list[int]],
        contained_boxes: list[list[int]],
        initial_boxes: list[int],
    ) -> int:
        unopened = set(initial_boxes)
        key_ring: set[int] = set()
        total = 0
        while ready := [box for box in unopened if status[box] == 1 or box in key_ring]:
            for box in ready:
                unopened.remove(box)
                total += candies[box]
                key_ring.update(keys[box])
                unopened.update(contained_boxes[box])
        return total
