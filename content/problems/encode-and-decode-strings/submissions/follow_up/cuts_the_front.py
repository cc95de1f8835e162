# Follow-up: removes the parsed characters one by one from the front of a list.
class Solution:
    def encode(self, strs: list[str]) -> str:
        return "".join(f"{len(each)}#{each}" for each in strs)

    def decode(self, s: str) -> list[str]:
        strs = []
        rest = list(s)
        while rest:
            length = ""
            while rest[0] != "#":
                length += rest.pop(0)
            rest.pop(0)
            strs.append("".join(rest[: int(length)]))
            rest = rest[int(length) :]
        return strs
