class Solution:
    def earliest_acq(self, logs: list[list[int]], n: int) -> int:
        def reach(time: int, person: int, seen: set[int]) -> int:
            if person in seen:
                return 0
            seen.add(person)
            count = 1
            for since, a, b in logs:
                if since <= time and person in (a, b):
                    count += reach(time, b if person == a else a, seen)
            return count

        for time, _, _ in sorted(logs):
            if reach(time, 0, set()) == n:
                return time
        return -1
