# Wrong: crashes on a server that has no links.
class Solution:
    def critical_links(self, servers: int, links: list[list[int]]) -> list[int]:
        links_of: dict[int, list[tuple[int, int]]] = {}
        for link, (a, b) in enumerate(links):
            links_of.setdefault(a, []).append((b, link))
            links_of.setdefault(b, []).append((a, link))
        low = [0] * servers
        number = [0] * servers
        critical = []
        count = 0

        def visit(server: int, entry: int) -> None:
            nonlocal count
            count += 1
            number[server] = low[server] = count
            for neighbour, link in links_of[server]:
                if link == entry:
                    continue
                if not number[neighbour]:
                    visit(neighbour, link)
                    if low[neighbour] > number[server]:
                        critical.append(link)
                low[server] = min(low[server], low[neighbour])

        for server in range(servers):
            if not number[server]:
                visit(server, -1)
        return sorted(critical)
