class Solution:
    def decode_message(self, key: str, message: str) -> str:
        def decode(letter: str) -> str:
            """Counts the distinct letters that come before this one in the key."""
            before = set(key[: key.index(letter)]) - {" "}
            return chr(ord("a") + len(before))

        return "".join(" " if letter == " " else decode(letter) for letter in message)
