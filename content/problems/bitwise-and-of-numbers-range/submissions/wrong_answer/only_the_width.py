# Wrong: decides how many low bits to clear from the range's length, although even a short range can
# carry into higher bits.
class Solution:
    def range_bitwise_and(self, left: int, right: int) -> int:
        if left.bit_length() != right.bit_length():
            return 0
        shift = (right - left).bit_length()
        return left >> shift << shift
