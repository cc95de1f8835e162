class Solution:
    def full_justify(self, words: list[str], max_width: int) -> list[str]:
        lines = []
        i = 0
        while i < len(words):
            parts: list[str] = []
            while i < len(words) and len(" ".join(parts + [words[i]])) <= max_width:
                parts.append(words[i])
                i += 1
            last = len(parts) - 1
            left_aligned = i == len(words) or len(parts) == 1
            turn = 0
            while len(" ".join(parts)) < max_width:
                parts[last if left_aligned else turn % last] += " "
                turn += 1
            lines.append(" ".join(parts))
        return lines
