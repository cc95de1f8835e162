# Wrong: merges two groups by relinking a person instead of their root, which leaves part of their
# group behind.
class Solution:
    def earliest_acq(self, logs: list[list[int]], n: int) -> int:
        parent = list(range(n))

        def find(person: int) -> int:
            while parent[person] != person:
                parent[person] = parent[parent[person]]
                person = parent[person]
            return person

        groups = n
        for timestamp, x, y in sorted(logs):
            first, second = find(x), find(y)
            if first != second:
                parent[x] = second
                groups -= 1
            if groups == 1:
                return timestamp
        return -1
