# Wrong: misses bulb `n` when `n` is a perfect square.
class Solution:
    def bulb_switch(self, n: int) -> int:
        root = 1
        while root * root < n:
            root += 1
        return root - 1
