# Wrong: resets the candidate's vote count on a different value instead of subtracting 1.
class Solution:
    def majority_element(self, nums: list[int]) -> int:
        candidate = nums[0]
        lead = 0
        for checksum in nums:
            if lead == 0:
                candidate = checksum
            lead = lead + 1 if checksum == candidate else 0
        return candidate
