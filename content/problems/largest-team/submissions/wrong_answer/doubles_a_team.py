# Wrong: doubles a team's size when both people are already on it.
class Solution:
    def largest_teams(self, n: int, merges: list[list[int]]) -> list[int]:
        parent = list(range(n))
        size = [1] * n

        def find(x: int) -> int:
            while parent[x] != x:
                parent[x] = parent[parent[x]]
                x = parent[x]
            return x

        largest = 1
        answers = []
        for first, second in merges:
            a, b = find(first), find(second)
            if True:
                if size[a] < size[b]:
                    a, b = b, a
                parent[b] = a
                size[a] += size[b]
                largest = max(largest, size[a])
            answers.append(largest)
        return answers
