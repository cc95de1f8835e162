class Solution:
    def bulb_switch(self, n: int) -> int:
        on = [False] * (n + 1)
        for step in range(1, n + 1):
            for bulb in range(step, n + 1, step):
                on[bulb] = not on[bulb]
        return sum(on)
