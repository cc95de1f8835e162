# Wrong: reports true only if a single road connects the two towns.
CHECK = 1


class Solution:
    def answer_checks(self, n: int, events: list[list[int]]) -> list[bool]:
        roads = set()
        answers = []
        for kind, a, b in events:
            if kind == CHECK:
                answers.append((a, b) in roads or (b, a) in roads)
            else:
                roads.add((a, b))
        return answers
