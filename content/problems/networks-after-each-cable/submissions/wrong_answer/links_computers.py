# Wrong: links the two computers instead of their networks' roots, which can split a network.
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
            a, b = find(first), find(second)
            if a != b:
                parent[first] = second
                networks -= 1
            counts.append(networks)
        return counts
