# Wrong: doesn't remove a number from the combination when it backtracks.
class Solution:
    def combination_sum2(self, candidates: list[int], target: int) -> list[list[int]]:
        candidates = sorted(candidates)
        combinations: list[list[int]] = []
        chosen: list[int] = []

        def extend(start: int, left: int) -> None:
            if left == 0:
                combinations.append(chosen.copy())
                return
            previous = 0
            for i in range(start, len(candidates)):
                number = candidates[i]
                if number > left:
                    break
                if number != previous:
                    chosen.append(number)
                    extend(i + 1, left - number)
                    previous = number

        extend(0, target)
        return combinations
