CHECK = 1


class Solution:
    def answer_checks(self, n: int, events: list[list[int]]) -> list[bool]:
        """Labels each town with its group, and relabels a whole group on each merge."""
        label = list(range(n))
        answers = []
        for kind, first, second in events:
            a, b = label[first], label[second]
            if kind == CHECK:
                answers.append(a == b)
            elif a != b:
                label = [a if old == b else old for old in label]
        return answers
