class Solution:
    def critical_links(self, servers: int, links: list[list[int]]) -> list[int]:
        """Removes each link in turn, and counts the connected components."""

        def parts(without: int | None) -> int:
            part = list(range(servers))
            for link, (a, b) in enumerate(links):
                kept, renamed = part[a], part[b]
                if link != without and kept != renamed:
                    part = [kept if label == renamed else label for label in part]
            return len(set(part))

        before = parts(None)
        return [link for link in range(len(links)) if parts(link) > before]
