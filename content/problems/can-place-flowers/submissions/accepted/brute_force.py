class Solution:
    def can_place_flowers(self, flowerbed: list[int], n: int) -> bool:
        """Tries both skipping and using each plot."""
        most_from = [0] * (len(flowerbed) + 2)
        for i in reversed(range(len(flowerbed))):
            most_from[i] = most_from[i + 1]
            nearby = flowerbed[max(0, i - 1) : i + 2]
            if not any(nearby):
                most_from[i] = max(most_from[i], 1 + most_from[i + 2])
        return most_from[0] >= n
