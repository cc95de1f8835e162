# Wrong: orders the key's letters by their last occurrence instead of their first.
class Solution:
    def decode_message(self, key: str, message: str) -> str:
        table = {" ": " "}
        next_code = ord("a")
        for letter in sorted(set(key), key=key.rindex):
            if letter not in table:
                table[letter] = chr(next_code)
                next_code += 1
        return "".join(table[letter] for letter in message)
