# Wrong: makes asteroids with opposite signs collide even when they're moving apart.
class Solution:
    def asteroid_collision(self, asteroids: list[int]) -> list[int]:
        survivors: list[int] = []
        for asteroid in asteroids:
            while survivors and survivors[-1] * asteroid < 0:
                if abs(survivors[-1]) > abs(asteroid):
                    break
                if abs(survivors.pop()) == abs(asteroid):
                    break
            else:
                survivors.append(asteroid)
        return survivors
