class Solution:
    def count_removed(self, n: int, dependencies: list[list[int]], pinned: list[int]) -> int:
        """Checks all dependencies in each round, and removes the packages that nothing needs."""
        installed = set(range(n))
        while True:
            needed = set(pinned) | {required for user, required in dependencies if user in installed}
            if needed == installed:
                return n - len(installed)
            installed = needed
