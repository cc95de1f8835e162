"""Has the candidate's words read. A script stands in for the reader, and Onsite counts the vote."""
import html
import json
import re
import urllib.parse

import program
from program import first, form, get

RESOURCES = "engine/rubrics/src/main/resources/onsite/rubrics"


def finds(question, unusual):
    """A reader finds every criterion and no red flag, except for the unusual ones."""
    flags = re.findall(r"(?m)^(\w+):", (program.root / RESOURCES / "rubrics/flags.yaml").read_text())
    return (question in flags) == (question in unusual)


def version(page):
    return first(r'name="version" value="([^"]*)"', page)


def reply(request, unusual=()):
    """The reply of a reader that knows the exam."""
    exam = json.loads((program.root / RESOURCES / "exam/answers.json").read_text())
    findings = {}
    for answer in json.loads(first(r"## Answers\n\n```json\n(.*?)\n```", request)):
        rubric = first(rf"### {answer['rubric']}\n\n(.*?)\n\n", request)
        questions = [*re.findall(r"(?m)^- `([\w-]+)`", rubric), *answer.get("more", {})]
        longest = max((each["candidate"] for each in answer["conversation"]), key=len)
        own = {question: " ".join(longest.split()[:4]) for question in questions if finds(question, unusual)}
        quotes = next((item["yes"] for item in exam if item["conversation"] == answer["conversation"]), own)
        findings[answer["id"]] = {question: {"answer": "yes" if question in quotes else "no", "quote": quotes.get(question, "")}
                                  for question in questions}
    return json.dumps(findings)


def request(subject):
    return html.unescape(first(r'id="request"[^>]*>(.*?)</pre>', get(subject)))


def post(path, **fields):
    """Sends a form whose fields no page repeats."""
    typed = set(program.typed)
    following = form(path, fields)
    program.typed.intersection_update(typed)
    return following


def by_chat(subject, *unusual):
    post(subject + "/reply", reply=reply(request(subject), unusual))


def by_assistant(subject):
    body = urllib.parse.urlencode({"reply": reply(request(subject))}).encode()
    status, _, said = program.call("POST", f"/api/v1/briefings/{subject.split('/')[-1]}/reading", body, "application/x-www-form-urlencoded")
    assert status == 200, said


def by_friend(subject, *unusual):
    page = get(subject + "/friend")
    choices = {field: "0" if finds(question, unusual) else "no" for field, question in re.findall(r'name="(\d+-([\w-]+))"', page)}
    post(subject + "/friend", version=version(page), **choices)


def confirm(subject):
    post(subject + "/confirm", version=version(get(subject)))


def follow_up(subject, answer):
    page = get(subject)
    form(subject + "/follow-ups", dict.fromkeys(re.findall(r'name="(reply-\d+)"', page), answer), version=version(page))
