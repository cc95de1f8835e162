# Wrong: drops leading, trailing, and repeated spaces.
class Solution:
    def decode_message(self, key: str, message: str) -> str:
        table = {" ": " "}
        next_code = ord("a")
        for letter in key:
            if letter not in table:
                table[letter] = chr(next_code)
                next_code += 1
        return "".join(table[letter] for letter in " ".join(message.split()))
