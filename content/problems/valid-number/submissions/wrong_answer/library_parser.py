# Wrong: accepts special floating-point values such as `inf` and `nan`.
class Solution:
    def is_number(self, s):
        try:
            float(s)
            return True
        except ValueError:
            return False
