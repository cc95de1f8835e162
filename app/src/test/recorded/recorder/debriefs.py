"""Reads the advice and the points from a debrief, the way RecordedDebrief does in the tests."""

from transcripts import Element, Tree, words

LINES = {"h1", "h2", "h3", "p", "pre", "blockquote", "dt", "dd", "summary"}
WITHHELD = "(withheld until the follow-up questions)"


def descendants(element):
    for child in element.children:
        if isinstance(child, Element):
            yield child
            yield from descendants(child)


def with_id(root, name):
    return next((each for each in descendants(root) if each.id == name), None)


def lines(element):
    """Leaves out forms, and the invitation to ask a model."""
    if element.id == "withheld":
        return [WITHHELD]
    if element.tag == "form" or element.id == "coaching":
        return []
    if "points" in element.classes:
        return [words([each]) for each in element.children if isinstance(each, Element)]
    if element.tag in LINES:
        return [line for line in [words([element])] if line]
    return [line for each in element.children if isinstance(each, Element) for line in lines(each)]


def advice(page):
    """What to work on, a model's tightened story, and the feedback on each answer."""
    root = Tree(page).path[0]
    main = with_id(root, "advice") or with_id(root, "weakest")
    more = [each for each in descendants(root) if each.classes & {"rewrite", "findings"}]
    return [line for part in [main, *more] if part for line in lines(part)]


def points(page):
    """The result, the reason for it, and each row of the score table."""
    root = Tree(page).path[0]
    if not with_id(root, "points"):
        return []
    headings = [with_id(root, name) for name in ("verdict", "outcome", "score", "why")]
    rows = [row for each in descendants(root) if "scores" in each.classes for row in each.children]
    return [words([each]) for each in [*headings, *rows] if isinstance(each, Element)]
