# Wrong: returns 1 for `x / x` even if no equation mentions `x`.
class Solution:
    def calc_equation(self, equations, values, queries):
        graph = {}
        for (a, b), value in zip(equations, values):
            graph.setdefault(a, []).append((b, value))
            graph.setdefault(b, []).append((a, 1 / value))

        def divide(c, d):
            ratios = {c: 1.0}
            queue = [c]
            for name in queue:
                for neighbor, value in graph.get(name, []):
                    if neighbor not in ratios:
                        ratios[neighbor] = ratios[name] * value
                        queue.append(neighbor)
            return ratios.get(d, -1.0)

        return [divide(c, d) for c, d in queries]
