from bisect import bisect_left, bisect_right


# Wrong: ends the range one index past the last occurrence.
class Solution:
    def ranges(self, sorted: list[int], targets: list[int]) -> list[list[int]]:
        answer = []
        for target in targets:
            first, behind = bisect_left(sorted, target), bisect_right(sorted, target)
            answer.append([first, behind] if first < behind else [-1, -1])
        return answer
