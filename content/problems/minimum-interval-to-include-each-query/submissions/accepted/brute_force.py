class Solution:
    def min_interval(self, intervals: list[list[int]], queries: list[int]) -> list[int]:
        answers = []
        for query in queries:
            sizes = (end - start + 1 for start, end in intervals if start <= query <= end)
            answers.append(min(sizes, default=-1))
        return answers
