# Wrong: compares each triplet with `target` lexicographically, so it misses a value that's too
# large in a later position.
class Solution:
    def merge_triplets(self, triplets: list[list[int]], target: list[int]) -> bool:
        merged = [0, 0, 0]
        for triplet in triplets:
            if triplet <= target:
                merged = [max(pair) for pair in zip(merged, triplet)]
        return merged == target
