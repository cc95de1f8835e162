from collections import Counter


# Wrong: lets the note use one more copy of each letter than the magazine has.
class Solution:
    def can_construct(self, ransom_note: str, magazine: str) -> bool:
        available = Counter(magazine)
        for letter in ransom_note:
            if available[letter] < 0:
                return False
            available[letter] -= 1
        return True
