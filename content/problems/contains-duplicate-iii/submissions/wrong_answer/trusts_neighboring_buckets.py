# Wrong: assumes any value in a neighboring bucket is close enough.
class Solution:
    def contains_nearby_almost_duplicate(self, nums: list[int], index_diff: int, value_diff: int) -> bool:
        latest = {}
        for i, value in enumerate(nums):
            bucket = value // (value_diff + 1)
            for nearby in (bucket - 1, bucket, bucket + 1):
                if nearby in latest and i - latest[nearby] <= index_diff:
                    return True
            latest[bucket] = i
        return False
