# Wrong: continues from the start of the range instead of after the chosen element, so it reuses
# elements.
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
                    extend(start + 1, left - number)
                    chosen.pop()
                    previous = number

        extend(0, target)
        return combinations
