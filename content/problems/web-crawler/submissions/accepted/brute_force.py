class Solution:
    def crawl(self, start_url: str, html_parser: HtmlParser) -> list[str]:
        host = start_url.split("/")[2]
        found = {start_url}
        pages: list[str] = []
        while len(pages) < len(found):
            pages = list(found)
            for page in pages:
                for link in html_parser.get_urls(page):
                    if link.split("/")[2] == host:
                        found.add(link)
        return pages
