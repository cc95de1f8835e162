# Wrong: rounds the square root to the nearest integer instead of down.
class Solution:
    def bulb_switch(self, n: int) -> int:
        return round(n**0.5)
