# Wrong: drops zeros from lists.
class Solution:
    def deserialize(self, s):
        if s[0] != "[":
            return NestedInteger(int(s))
        stack = [NestedInteger()]
        number, sign = 0, 1
        for c in s:
            if c == "[":
                stack.append(NestedInteger())
            elif c == "-":
                sign = -1
            elif c.isdigit():
                number = 10 * number + int(c)
            else:
                if number:
                    stack[-1].add(NestedInteger(sign * number))
                number, sign = 0, 1
                if c == "]":
                    finished = stack.pop()
                    stack[-1].add(finished)
        return stack[0].get_list()[0]
