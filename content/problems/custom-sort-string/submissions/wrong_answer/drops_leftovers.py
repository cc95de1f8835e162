# Wrong: drops the letters that don't appear in `order`.
class Solution:
    def custom_sort_string(self, order, s):
        return "".join(letter * s.count(letter) for letter in order)
