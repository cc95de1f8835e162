# Too slow: uses neither union by size nor path compression, so the trees can become long chains.
CHECK = 1


class Solution:
    def answer_checks(self, n: int, events: list[list[int]]) -> list[bool]:
        parent = list(range(n))
        size = [1] * n

        def find(x: int) -> int:
            while parent[x] != x:
                x = parent[x]
            return x

        answers = []
        for kind, first, second in events:
            a, b = find(first), find(second)
            if kind == CHECK:
                answers.append(a == b)
            elif a != b:
                parent[b] = a
                size[a] += size[b]
        return answers
