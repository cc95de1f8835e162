class Solution:
    def count_totals(self, stamps: list[int]) -> int:
        totals = set()

        def collect(i: int, total: int) -> None:
            if i == len(stamps):
                totals.add(total)
                return
            collect(i + 1, total)
            collect(i + 1, total + stamps[i])

        collect(0, 0)
        return len(totals) - 1  # 0 doesn't count
