class Solution:
    def best_closing_time(self, customers: str) -> int:
        def penalty(closing: int) -> int:
            return customers[:closing].count("N") + customers[closing:].count("Y")

        return min(range(len(customers) + 1), key=penalty)
