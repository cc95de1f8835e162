# Wrong: reports the count before each cable instead of after it.
class Solution:
    def count_networks(self, n: int, cables: list[list[int]]) -> list[int]:
        parent = list(range(n))
        size = [1] * n

        def find(x: int) -> int:
            while parent[x] != x:
                parent[x] = parent[parent[x]]
                x = parent[x]
            return x

        networks = n
        counts = []
        for first, second in cables:
            counts.append(networks)
            a, b = find(first), find(second)
            if a != b:
                if size[a] < size[b]:
                    a, b = b, a
                parent[b] = a
                size[a] += size[b]
                networks -= 1
        return counts
