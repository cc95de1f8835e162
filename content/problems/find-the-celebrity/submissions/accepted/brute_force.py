class Solution:
    def find_celebrity(self, n: int) -> int:
        for person in range(n):
            others = (other for other in range(n) if other != person)
            if all(knows(other, person) and not knows(person, other) for other in others):
                return person
        return -1
