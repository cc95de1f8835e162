# Follow-up: fills the first row of the table separately, although a string may be empty.
class Solution:
    def longest_common(self, first: str, second: str) -> int:
        row = [int(first[0] in second[:end]) for end in range(len(second) + 1)]
        for letter in first[1:]:
            above, row = row, [0]
            for j, other in enumerate(second):
                row.append(above[j] + 1 if letter == other else max(above[j + 1], row[j]))
        return row[-1]
