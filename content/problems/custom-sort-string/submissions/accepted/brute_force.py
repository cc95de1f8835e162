class Solution:
    def custom_sort_string(self, order: str, s: str) -> str:
        return "".join(sorted(s, key=order.find))
