# Wrong: only includes `startUrl` if a page links to it.
from collections import deque


class Solution:
    def crawl(self, start_url: str, html_parser: HtmlParser) -> list[str]:
        host = start_url.split("/")[2]
        seen = set()
        queue = deque([start_url])
        while queue:
            for link in html_parser.get_urls(queue.popleft()):
                if link not in seen and link.split("/")[2] == host:
                    seen.add(link)
                    queue.append(link)
        return list(seen)
