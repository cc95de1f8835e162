# Wrong: doesn't count the broken service itself.
class Solution:
    def count_affected(self, n: int, calls: list[list[int]], broken: int) -> int:
        callers = [[] for _ in range(n)]
        for caller, callee in calls:
            callers[callee].append(caller)
        seen = [False] * n
        seen[broken] = True
        stack = [broken]
        affected = 0
        while stack:
            service = stack.pop()
            affected += 1
            for caller in callers[service]:
                if not seen[caller]:
                    seen[caller] = True
                    stack.append(caller)
        return affected - 1
