# Wrong: only inserts and deletes, so a replacement costs two edits.
class Solution:
    def min_distance(self, word1: str, word2: str) -> int:
        above = list(range(len(word2) + 1))
        for i, removed in enumerate(word1, 1):
            row = [i]
            for j, inserted in enumerate(word2):
                row.append(above[j] if removed == inserted else 1 + min(above[j + 1], row[j]))
            above = row
        return above[-1]
