# Too slow: adds up the whole batch again for each message.
class Solution:
    def fewest_batches(self, sizes: list[int], limit: int) -> int:
        batches = [[]]
        for size in sizes:
            if sum(batches[-1]) + size > limit:
                batches.append([])
            batches[-1].append(size)
        return len(batches)
