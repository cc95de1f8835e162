# Wrong: drops the letters that come before a nested repeat, such as the `a` in `2[a3[b]]`.
class Solution:
    def decode_string(self, s: str) -> str:
        output = ""
        current = ""
        numbers: list[int] = []
        times = 0
        for character in s:
            if character.isdigit():
                times = 10 * times + int(character)
            elif character == "[":
                if not numbers:
                    output += current
                current = ""
                numbers.append(times)
                times = 0
            elif character == "]":
                current *= numbers.pop()
            else:
                current += character
        return output + current
