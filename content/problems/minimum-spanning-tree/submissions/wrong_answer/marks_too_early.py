from heapq import heappop, heappush


# Wrong: commits to the first edge it finds to each data center, even if a cheaper one turns up
# later.
class Solution:
    def spanning_weight(self, nodes: int, edges: list[list[int]]) -> int:
        neighbours: list[list[tuple[int, int]]] = [[] for _ in range(nodes)]
        for a, b, price in edges:
            neighbours[a].append((price, b))
            neighbours[b].append((price, a))
        marked = {0}
        total = 0
        leading = [(0, 0)]
        while leading:
            price, node = heappop(leading)
            total += price
            for edge in neighbours[node]:
                if edge[1] not in marked:
                    marked.add(edge[1])
                    heappush(leading, edge)
        return total if len(marked) == nodes else -1
