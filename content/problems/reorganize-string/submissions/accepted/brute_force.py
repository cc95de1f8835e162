class Solution:
    def reorganize_string(self, s: str) -> str:
        def extend(prefix: str, rest: str) -> str:
            if not rest:
                return prefix
            for letter in dict.fromkeys(rest):  # each distinct letter
                if not prefix.endswith(letter):
                    result = extend(prefix + letter, rest.replace(letter, "", 1))
                    if result:
                        return result
            return ""

        return extend("", s)
