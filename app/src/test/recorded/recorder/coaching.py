"""Rounds with a model, advice, second tries, and questions that the candidate brought."""

import html

import mocks
import model
import practice
import program
import reading
from mocks import SESSION, subject
from practice import attempts
from program import first, form, found, get, until, wait

GAP = "class Solution:\n    def largest_gap(self, times):\n        return max(b - a for a, b in zip(times, times[1:]))\n"


def by_chat(session):
    get(session)
    request = html.unescape(first(r'id="request"[^>]*>(.*?)</pre>', get(session + "/advice")))
    reading.post(session + "/advice/reply", reply=model.advice(request))


def advice_from_a_chat():
    for kind in ("coding", "behavioral", "chosen design"):
        by_chat(attempts[f"finished {kind} round"])


def pasted_round(name, text):
    """A finished round on a pasted question, which always asks for a story."""
    wait(1)
    page = attempts[name] = form("/paste", text=text)
    question = first(r'name="question" value="([^"]+)', get(page))
    session = attempts[name + " round"] = form("/mocks/pasted", question=question)
    mocks.converse(session)
    mocks.finish(session)
    return session


def self_review():
    """Skips the feedback, marks the story, and saves it."""
    session = pasted_round("unread story", "Tell me about a time you fixed a bug in production.")
    form(subject(session) + "/waive")
    get(session)
    story = session + "/stories/0"
    for choice in ({"passage": 0}, {"missing": "yes"}, {"passage": 1}):
        wait(seconds=20)
        form(story, choice, criterion=first(r'name="criterion" value="([^"]+)', get(story)))
    form(story + "/save")
    get(session)


def second_try():
    session = attempts["finished coding round"]
    page = get(session)
    moment = first(r'/retry"(.*?)</form>', page)
    fields = {name: first(rf'name="{name}" value="(\d+)', moment) for name in ("item", "before")}
    again = attempts["second try"] = form(session + "/retry", fields)
    mocks.chat(again, "I could sort first, but a hash map keeps it linear.")
    mocks.finish(again)
    get(again)


def rounds_with_a_model():
    """The model leads both rounds, grades their answers, and gives advice."""
    with model.connected():
        for kind in ("coding", "behavioral"):
            session, _ = mocks.start(f"{kind} round with a model", kind)
            if kind == "coding":
                mocks.chat(session, *mocks.TALK[kind])
            mocks.WORK[kind](session)
            mocks.finish(session)
            mocks.answer_follow_ups(session)
            model.send(subject(session))
            until(lambda session=session: 'id="working"' not in get(session) and 'id="withheld"' not in get(session), 90)
            model.send(session + "/advice")
            until(lambda session=session: 'id="impression"' in get(session), 60)
            assert any(turn in program.text(get(session)) for turn in model.TURNS)


def pasted_problem():
    wait(1)
    question = (program.RECORDED / "232/files/question.txt").read_text()
    page = reading.post("/pasted-problems", text=question)
    examples = question[question.index("Input:") :]
    attempts["pasted problem"] = reading.post(page + "/examples", signature="int largestGap(int[] times)", examples=examples)
    body = {"problem": page.split("/")[-1], "language": "python", "source": GAP}
    practice.keep("pasted solution", "", practice.hand_in(body, 4, "AC"))


def pasted_question():
    session = pasted_round("pasted question", "Tell me about a time you cut a feature.")
    mocks.read(session)
    by_chat(session)


def pasted_design():
    wait(1)
    page = attempts["pasted design"] = form("/pasted-designs", text="Design a parcel tracker.")
    before = found(SESSION, "/mocks")
    room = attempts["pasted design room"] = form(page, level="senior")
    practice.say(room, "How many parcels move each day?", "I'll assume ten million scans a day.")
    practice.sketch(room, 240)
    form(room + "/end")
    if room + "/guess" in get(room):
        form(room + "/guess", guess="yes")
    session = attempts["pasted design round"] = next(each for each in found(SESSION, "/mocks") if each not in before)
    mocks.read(session)


def interview_page():
    """An application with its own rounds, and a report on an interview that's over."""
    wait(1)
    page = form("/applications", company="Larkspur", role="Platform engineer", on="2026-12-01")
    page = page.replace("/applications?changed=", "/applications/")
    form(page, company="Larkspur", role="Platform engineer", next="interview", date="2026-12-07")
    row = {"type-screen-1": "coding", "name-screen-1": "Pairing hour", "minutes-screen-1": 60, "problems-screen-1": 2}
    form(page + "/rounds", row, phase="screen")
    form(page + "/report", date="2026-12-07", feeling="well", asked="Merge two calendars")


def erasure():
    note = "/notes/problem/climbing-stairs"
    reading.post(note, markdown="Something private")
    wait(1)
    form(html.unescape(first(r'"(/erase/note\?id=[^"]*climbing-stairs)"', get("/erase"))))


STEPS = (advice_from_a_chat, self_review, second_try, rounds_with_a_model, pasted_problem, pasted_question, pasted_design, interview_page, erasure)
