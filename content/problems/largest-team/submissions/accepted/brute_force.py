class Solution:
    def largest_teams(self, n: int, merges: list[list[int]]) -> list[int]:
        """Labels each person with their team, and relabels and counts a team on each merge."""
        label = list(range(n))
        largest = 1
        answers = []
        for first, second in merges:
            a, b = label[first], label[second]
            if a != b:
                label = [a if old == b else old for old in label]
                largest = max(largest, label.count(a))
            answers.append(largest)
        return answers
