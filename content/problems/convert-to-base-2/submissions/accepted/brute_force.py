def value_of(pattern: int) -> int:
    value, place = 0, 1
    while pattern > 0:
        value += place * (pattern % 2)
        pattern //= 2
        place *= -2
    return value


class Solution:
    def base_neg2(self, n: int) -> str:
        pattern = 0
        while value_of(pattern) != n:
            pattern += 1
        return format(pattern, "b")
