# Wrong: uses the digits of the powers of 11, which only match the first five rows.
class Solution:
    def generate(self, num_rows):
        return [[int(digit) for digit in str(11 ** r)] for r in range(num_rows)]
