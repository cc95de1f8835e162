# Wrong: checks each position separately, so it uses triplets that exceed `target` in another
# position.
class Solution:
    def merge_triplets(self, triplets: list[list[int]], target: list[int]) -> bool:
        return all(any(triplet[i] == target[i] for triplet in triplets) for i in range(3))
