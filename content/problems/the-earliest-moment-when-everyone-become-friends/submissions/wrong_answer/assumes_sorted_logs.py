# Wrong: processes the logs in input order instead of by timestamp.
class Solution:
    def earliest_acq(self, logs: list[list[int]], n: int) -> int:
        parent = list(range(n))

        def find(person: int) -> int:
            while parent[person] != person:
                parent[person] = parent[parent[person]]
                person = parent[person]
            return person

        groups = n
        for timestamp, x, y in logs:
            first, second = find(x), find(y)
            if first != second:
                parent[first] = second
                groups -= 1
            if groups == 1:
                return timestamp
        return -1
