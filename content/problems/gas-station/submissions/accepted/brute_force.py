class Solution:
    def can_complete_circuit(self, gas: list[int], cost: list[int]) -> int:
        def completes(start: int) -> bool:
            tank = 0
            for driven in range(len(gas)):
                station = (start + driven) % len(gas)
                tank += gas[station] - cost[station]
                if tank < 0:
                    return False
            return True

        return next((start for start in range(len(gas)) if completes(start)), -1)
