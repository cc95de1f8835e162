class Solution:
    def interval_intersection(
        self, first_list: list[list[int]], second_list: list[list[int]]
    ) -> list[list[int]]:
        shared = []
        for a_start, a_end in first_list:
            for b_start, b_end in second_list:
                if a_start <= b_end and b_start <= a_end:
                    shared.append([max(a_start, b_start), min(a_end, b_end)])
        return shared
