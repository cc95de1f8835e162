# Wrong: reverses the values above the maximum when `popMax` removes it.
class MaxStack:
    def __init__(self):
        self.stack = []

    def push(self, x):
        self.stack.append((x, max(x, self.peek_max()) if self.stack else x))

    def pop(self):
        return self.stack.pop()[0]

    def top(self):
        return self.stack[-1][0]

    def peek_max(self):
        return self.stack[-1][1]

    def pop_max(self):
        above = []
        while self.top() != self.peek_max():
            above.append(self.pop())
        largest = self.pop()
        for value in above:
            self.push(value)
        return largest
