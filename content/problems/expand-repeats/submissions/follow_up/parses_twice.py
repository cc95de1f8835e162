# Follow-up: parses each repeat twice, for its letters and for its end. Each level doubles the time.
class Solution:
    def expand_repeats(self, text: str) -> str:
        def parse(at):
            parts = []
            while at < len(text) and text[at] != "]":
                if text[at].isalpha():
                    parts.append(text[at])
                    at += 1
                else:
                    bracket = text.index("[", at)
                    parts.append(parse(bracket + 1)[0] * int(text[at:bracket]))
                    at = parse(bracket + 1)[1] + 1
            return "".join(parts), at

        return parse(0)[0]
