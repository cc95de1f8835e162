# Wrong: returns `false` when `n` is 0.
class Solution:
    def can_place_flowers(self, flowerbed, n):
        padded = [0] + flowerbed + [0]
        for i in range(1, len(padded) - 1):
            if not any(padded[i - 1:i + 2]):
                padded[i] = 1
                n -= 1
                if n == 0:
                    return True
        return False
