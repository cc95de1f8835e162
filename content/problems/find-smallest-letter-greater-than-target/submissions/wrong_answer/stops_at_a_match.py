# Wrong: returns the letter right after a match, which can be another copy of `target`.
class Solution:
    def next_greatest_letter(self, letters: list[str], target: str) -> str:
        low, high = 0, len(letters)
        while low < high:
            middle = (low + high) // 2
            if letters[middle] == target:
                return letters[(middle + 1) % len(letters)]
            if letters[middle] > target:
                high = middle
            else:
                low = middle + 1
        return letters[low % len(letters)]
