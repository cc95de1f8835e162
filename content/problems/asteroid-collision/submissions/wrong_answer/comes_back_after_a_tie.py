# Wrong: keeps the left-moving asteroid after a tie, unless another right-moving one is in its way.
class Solution:
    def asteroid_collision(self, asteroids: list[int]) -> list[int]:
        survivors: list[int] = []
        for asteroid in asteroids:
            while asteroid < 0 and survivors and 0 < survivors[-1] < -asteroid:
                survivors.pop()
            if asteroid < 0 and survivors and survivors[-1] == -asteroid:
                survivors.pop()
            if asteroid > 0 or not survivors or survivors[-1] < 0:
                survivors.append(asteroid)
        return survivors
