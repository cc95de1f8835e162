# Follow-up: rfind is fast, but calling it at every position still takes n² steps.
class Solution:
    def partition_labels(self, s):
        r, start, end = [], 0, 0
        for i, c in enumerate(s):
            end = max(end, s.rfind(c))
            if i == end:
                r.append(i - start + 1)
                start = i + 1
        return r
