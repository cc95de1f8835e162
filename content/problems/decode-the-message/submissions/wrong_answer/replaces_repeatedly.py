# Wrong: replaces letters again after it has already decoded them.
class Solution:
    def decode_message(self, key: str, message: str) -> str:
        table = {" ": " "}
        next_code = ord("a")
        for letter in key:
            if letter not in table:
                table[letter] = chr(next_code)
                next_code += 1
        for letter, plain in table.items():
            message = message.replace(letter, plain)
        return message
