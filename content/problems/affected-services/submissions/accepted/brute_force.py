class Solution:
    def count_affected(self, n: int, calls: list[list[int]], broken: int) -> int:
        """Scans all calls again and again, until no more services fail."""
        failed = {broken}
        changed = True
        while changed:
            changed = False
            for caller, callee in calls:
                if callee in failed and caller not in failed:
                    failed.add(caller)
                    changed = True
        return len(failed)
