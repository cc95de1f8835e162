"""Reads conversations from pages, the way RecordedTranscript does in the tests."""

from html.parser import HTMLParser

LOGS = {"lines", "dialogue"}
EMPTY = {"br", "hr", "img", "input", "link", "meta", "source", "col", "wbr"}
INLINE = {"a", "b", "code", "em", "i", "mark", "small", "span", "strong", "sub", "sup", "time"}
CONTROLS = {"form", "button", "svg", "script"}


class Element:
    def __init__(self, tag, attributes):
        self.tag, self.id, self.role = tag, attributes.get("id"), attributes.get("role")
        self.classes, self.children = set((attributes.get("class") or "").split()), []


class Tree(HTMLParser):
    def __init__(self, page):
        super().__init__()
        self.path = [Element("", {})]
        self.feed(page)

    def handle_starttag(self, tag, attrs):
        element = Element(tag, dict(attrs))
        self.path[-1].children.append(element)
        if tag not in EMPTY:
            self.path.append(element)

    def handle_endtag(self, tag):
        if any(each.tag == tag for each in self.path):
            while self.path.pop().tag != tag:
                pass

    def handle_data(self, data):
        self.path[-1].children.append(data)


def raw_text(node):
    if isinstance(node, str):
        return node
    inside = "" if node.tag in CONTROLS or node.role == "note" else "".join(map(raw_text, node.children))
    return inside if node.tag in INLINE else f" {inside} "


def words(nodes):
    return " ".join("".join(map(raw_text, nodes)).split())


def messages(element, in_log):
    """A message starts with its speaker's name in bold."""
    start = next((each for each in element.children if not isinstance(each, str) or each.strip()), "")
    if in_log and isinstance(start, Element) and start.tag == "b":
        return [f"{words([start])}: {words(each for each in element.children if each is not start)}"]
    in_log = in_log or bool(element.classes & LOGS)
    return [message for each in element.children if isinstance(each, Element) for message in messages(each, in_log)]


def transcript(page):
    """Returns "speaker: words" for each message on a page, in order."""
    return messages(Tree(page).path[0], in_log=False)
