# Wrong: escapes the separator, but not the escape character itself.
class Solution:
    def encode(self, strs: list[str]) -> str:
        return "".join(each.replace(";", "\\;") + ";" for each in strs)

    def decode(self, s: str) -> list[str]:
        strs = []
        current = ""
        i = 0
        while i < len(s):
            if s[i : i + 2] == "\\;":
                current += ";"
                i += 1
            elif s[i] == ";":
                strs.append(current)
                current = ""
            else:
                current += s[i]
            i += 1
        return strs
