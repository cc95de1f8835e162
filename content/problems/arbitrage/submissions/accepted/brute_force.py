class Solution:
    def arbitrage(self, rates: list[list[float]]) -> bool:
        """Multiplies the rates along every simple path, and checks every way back to the start."""

        def gains(start: int, currency: int, amount: float, visited: set[int]) -> bool:
            if currency in visited:
                return currency == start and amount > 1.00001
            visited.add(currency)
            for other, rate in enumerate(rates[currency]):
                if gains(start, other, amount * rate, visited):
                    return True
            visited.remove(currency)
            return False

        return any(gains(start, start, 1, set()) for start in range(len(rates)))
