class Solution:
    def count_networks(self, n: int, cables: list[list[int]]) -> list[int]:
        """Labels each computer with its network, and relabels a whole network on each merge."""
        label = list(range(n))
        networks = n
        counts = []
        for first, second in cables:
            a, b = label[first], label[second]
            if a != b:
                label = [a if old == b else old for old in label]
                networks -= 1
            counts.append(networks)
        return counts
