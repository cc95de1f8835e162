class Solution:
    def find_maximized_capital(self, k: int, w: int, profits: list[int], capital: list[int]) -> int:
        """Tries every order of projects."""
        done = [False] * len(profits)

        def search(left: int, cash: int) -> int:
            if left == 0:
                return cash
            best = cash
            for i, profit in enumerate(profits):
                if not done[i] and capital[i] <= cash:
                    done[i] = True
                    best = max(best, search(left - 1, cash + profit))
                    done[i] = False
            return best

        return search(k, w)
