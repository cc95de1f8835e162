class Solution:
    def can_construct(self, ransom_note: str, magazine: str) -> bool:
        for letter in ransom_note:
            if letter not in magazine:
                return False
            magazine = magazine.replace(letter, "", 1)
        return True
