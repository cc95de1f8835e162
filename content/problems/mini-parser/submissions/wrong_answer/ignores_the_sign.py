# Wrong: ignores minus signs.
import re


class Solution:
    def deserialize(self, s):
        stack = [NestedInteger()]
        for token in re.findall(r"\d+|\[|]", s):
            if token == "[":
                stack.append(NestedInteger())
            else:
                finished = stack.pop() if token == "]" else NestedInteger(int(token))
                stack[-1].add(finished)
        return stack[0].get_list()[0]
