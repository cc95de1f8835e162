class Solution:
    def calculate(self, s: str) -> int:
        s = s.strip()
        depth = 0
        for i in reversed(range(len(s))):
            if s[i] == ")":
                depth += 1
            elif s[i] == "(":
                depth -= 1
            elif depth == 0 and s[i] in "+-":
                left = self.calculate(s[:i]) if i > 0 else 0
                right = self.calculate(s[i + 1 :])
                return left + right if s[i] == "+" else left - right
        return self.calculate(s[1:-1]) if s.startswith("(") else int(s)
