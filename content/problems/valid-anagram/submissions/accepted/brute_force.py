class Solution:
    def is_anagram(self, s: str, t: str) -> bool:
        left = t
        for character in s:
            if character not in left:
                return False
            left = left.replace(character, "", 1)
        return not left
