# Wrong: connects the two towns of a check, as if it built a road.
CHECK = 1


class Solution:
    def answer_checks(self, n: int, events: list[list[int]]) -> list[bool]:
        parent = list(range(n))
        size = [1] * n

        def find(x: int) -> int:
            while parent[x] != x:
                parent[x] = parent[parent[x]]
                x = parent[x]
            return x

        answers = []
        for kind, first, second in events:
            a, b = find(first), find(second)
            if kind == CHECK:
                answers.append(a == b)
            if a != b:
                if size[a] < size[b]:
                    a, b = b, a
                parent[b] = a
                size[a] += size[b]
        return answers
