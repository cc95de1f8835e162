# Wrong: assumes `t` is at least as long as `s`.
class Solution:
    def is_one_edit_distance(self, s: str, t: str) -> bool:
        s_end, t_end = len(s), len(t)
        start = 0
        while start < min(s_end, t_end) and s[start] == t[start]:
            start += 1
        while start < min(s_end, t_end) and s[s_end - 1] == t[t_end - 1]:
            s_end -= 1
            t_end -= 1
        return t_end - start == 1
