"""A finished and an unfinished mock round of every type, and a whole loop, on the last days."""
import re
from functools import partial

import practice
import program
import reading
from notebook import FORM, lists
from practice import attempts, content, files_of, hand_in, python, rounds, staged
from program import call, first, form, found, get, set_clock, wait

SESSION = r"/interview/session/[0-9a-z]{26}"
NEEDED = ("result", "sound")  # of a story, and of another answer
ANSWERS = ("Last May, carts showed stale prices. I gave each price a version, and calls fell by 90%.",
           "Our nightly import took nine hours. I measured it, removed a query per row, and got twelve minutes.",
           "A teammate wanted a rewrite. We compared both plans on paper, and agreed to replace one module first.",
           "I deleted a queue by mistake, told the team at once, and added a confirmation to the tool.")
STORY = ("I'm a backend engineer, and I've worked on payments for six years.", "Do you want a recent example?", ANSWERS[0],
         "I wrote the migration myself, and tested it in one store first.", "Next time, I'd add the alert before the fix.")

# A clarifying question and a plan, by the type of round.
TALK = {"coding": ("Can the input be empty?", "I'd go through the input once, and keep what I've seen in a hash map."),
        "debugging": ("Can the input be empty?", "I'd run the failing example first, and then check the loop's bounds."),
        "levels": ("What if a key doesn't exist?", "I'd keep a dictionary by id, and add a class when a later level needs it."),
        "integration": ("Can a request fail?", "I'd follow the cursor page by page, and retry with backoff on a 429."),
        "sql": ("Can a column be NULL?", "I'd start from the constraints, and then check the query plan for an index."),
        "threads": ("How many threads call this at once?", "I'd guard the shared state with one lock, and wait on a condition."),
        "lab": ("Can messages get lost?", "Each node keeps a counter, and writes it to disk before it replies."),
        "squash": ("Does case matter?", "I'd reproduce the report with a test, and then trace where the value changes."),
        "object-design": ("Do we need to handle concurrency?", "I'd give each rule its own class, behind one small interface."),
        "assisted": ("Can a version have more than two parts?", "I'd run the tests first, and check each proposal before I apply it."),
        "reviews": ("What should I look for?", "I'd trace a small example, and then try the edge cases.")}


def subject(session):
    return "/read/round/" + session.split("/")[-1]


def start(name, kind, seconds=60):
    """Returns the round's address, and the page where the work happens."""
    wait(seconds=seconds)
    before = found(SESSION, "/mocks")
    room = form("/design/url-shortener", level="senior") if kind == "chosen design" else form("/mocks/single", type=kind.removeprefix("chosen "))
    session = attempts[name] = next(each for each in found(SESSION, "/mocks") if each not in before)
    if kind == "chosen object-design" and '"/object/' not in get(session):
        form(session + "/end")  # and draw again, until it's an exercise with code
        return start(name, kind, seconds)
    return session, room


def finish(session):
    wait(3)
    form(session + "/end")
    if session + "/predict" in get(session):  # some rooms have asked already
        form(session + "/predict", guess="yes")


def drawn(kind, session):
    return first(rf'"/{kind}/([a-z-]+)', get(session))


def answer(session, item=0):
    wait(5)
    form(session + "/answer", item=item, text=ANSWERS[item % len(ANSWERS)])


def chat(session, *messages, seconds=40):
    for message in messages:
        wait(seconds=seconds)
        form(session + "/ask", item=0, text=message)


def talks(session):
    """Whether the round's page has the interviewer's message box."""
    return f'action="{session}/ask"' in get(session)


def clarify(session, kind, seconds=40):
    """Asks, corrects a message, and explains a plan."""
    question, plan = TALK.get(kind.removeprefix("chosen "), TALK["threads"])
    chat(session, "Hi! Let me read this first.", question, "Is it going to rain?", seconds=seconds)
    chat(session, "Can I use a librarian?", seconds=seconds)
    form(session + "/ask", item=0, correct=found(r'class="me" id="said-(\d+)"', session)[-1], text="Can I use a library?")
    chat(session, plan, "That takes O(n) time and O(n) space.", seconds=seconds)


def interjection(session):
    """Lets the interviewer speak up, as the page does now and then."""
    assert call("POST", session + "/observe", b"", FORM)[0] in (204, 303)


def converse(session, seconds=60):
    """Goes through a question in words, from the introduction to the follow-ups."""
    if session + "/answer" not in get(session):  # a domain round may draw a kata or a lab instead
        return
    for message in STORY:
        wait(seconds=seconds)
        form(session + "/answer", item=0, text=message, talk="yes")


def coding(session):
    practice.solve(session, 0, "accepted/solution.py")


def levels(session):
    for level in (1, 2, 3):
        hand_in(practice.level_code(drawn("levels", session), level), 15, "AC")


def integration(session):
    for part in (1, 2):
        hand_in(practice.integration_code(drawn("integration", session), part), 15, "AC")


def sql(session):
    hand_in(practice.sql_code(drawn("sql", session)), 4, "AC")


def kata(session):
    slug = drawn("kata", session)
    source = (program.solutions / f"threads/{slug}/python/correct/reference.py").read_text()
    hand_in({"problem": "kata:" + slug, "language": "python", "source": source}, 12, "AC")


def lab(session):
    hand_in(practice.lab_code(drawn("lab", session), 1), 20, "AC")


def squash(session):
    slug = drawn("squash", session)
    files = files_of(f"squash/{slug}/program")
    del files["README.md"]
    hand_in(python("squash:" + slug, files), 35, "WA")


def object_design(session):
    if '"/object/' not in get(session):
        answer(session)
        return
    slug = drawn("object", session)
    folder = program.solutions / "objects" / slug
    files = {}
    for stage in (1, 2):
        files |= {file.name: file.read_text() for file in (folder / f"stage-{stage}/solution").iterdir()}
        hand_in({"problem": staged("object:" + slug, stage, content("objects/" + slug)), "language": "java", "files": files}, 20, "AC")


def design(room):
    if re.match(SESSION, room):
        answer(room)
    else:
        wait(20)  # a short interview gets no vote
        practice.design(room)


def comment(room, number):
    """Proves the fault of one pull request, and leaves a remark on the others."""
    page = get(room)
    if "Cache profile reads" in page:
        source = content("changes/profile-cache/python/head/profiles.py").read_text().splitlines()
        line = next(n for n, each in enumerate(source, 1) if "def delete" in each)
        proof = first(r"===.*?\n(.*?)\n---", content("changes/profile-cache/faults/stale-followers.txt").read_text())
        form(room + "/comment", number=number, comment=0, file="profiles.py", line=line, blocks="yes", input=proof,
             text="The people that this user followed keep their old count.")
    else:
        line, file = re.search(r'Comment on line (\d+) of ([\w.]+)', page).groups()
        form(room + "/comment", number=number, comment=0, file=file, line=line, text="A short comment would help here.")


def code_review(room):
    for number in range(3):
        wait(6)
        comment(room, number)
        form(room + "/submit", number=number)
    if room + "/end" in get(room):
        form(room + "/end")


def hand_in_problem(session, item, source=None):
    form(session + "/item", item=item)
    body = {**practice.code(first(r'data-slug="([a-z-]+)', get(session)), "accepted/solution.py"), "item": item}
    body["source"] = source or body["source"]
    program.send("PUT", session + "/code", body)
    submitted = program.send("POST", session + "/submit", body)["id"]
    assert "event: verdict" in get(f"/api/v1/submissions/{submitted}/events")


def assessment(session):
    """Solves one problem, and fails the other."""
    for item, source in enumerate((None, "class Solution:\n    pass\n")):
        wait(25)
        hand_in_problem(session, item, source)


WORK = {"coding": coding, "levels": levels, "integration": integration, "sql": sql, "threads": kata, "lab": lab, "squash": squash,
        "object-design": object_design, "design": design, "reviews": code_review, "assisted": practice.assisted, "incident": practice.talk,
        "behavioral": converse, "project": converse, "cross-functional": converse, "domain": converse, "code-review": converse, "debugging": coding,
        "assessment": assessment}
# The two design formats may draw a question in words, so their exercises get rounds of their own.
VARIANTS = {**WORK, "chosen design": design, "chosen object-design": object_design}


def has_words(session):
    return call("GET", subject(session))[0] == 200


def read(session):
    if subject(session) + "/follow-ups" in get(subject(session)):
        reading.follow_up(subject(session), "Each web server keeps the most popular links in memory for a few seconds.")
    reading.by_chat(subject(session))
    get(session)  # the debrief stores its advice when it first opens


def finished_round(kind):
    session, room = start(f"finished {kind} round", kind)
    if room != session:
        attempts[f"finished {kind} room"] = room
    if talks(session):
        clarify(session, kind)
        wait(3)
        interjection(session)
        chat(session, "I'm stuck. Can I get a hint?")
    VARIANTS[kind](room)
    if talks(session):
        interjection(session)
        chat(session, "I think I'm done. It runs in linear time.", "I'd test an empty input and duplicates next.")
    finish(session)
    if has_words(session):
        read(session)
    get(session)


def tuesday_evening():
    set_clock("2026-12-08T19:00:00Z")


def answer_follow_ups(session):
    """Some questions have them before anybody has read the answer."""
    if subject(session) + "/follow-ups" in get(subject(session)):
        reading.follow_up(subject(session), "My manager wanted to wait, so I showed her the numbers.")


def told(name):
    session, _ = start(name, "behavioral")
    answer(session)
    finish(session)
    answer_follow_ups(session)
    return subject(session)


def readings():
    """Each way that a reading can end, or stop halfway."""
    told("unread round")
    reading.by_friend(told("round read by a friend"), "lesson", "example")
    reading.by_chat(told("flagged round"), "contempt")
    reading.by_chat(told("steered round"), "steering")
    reading.by_chat(told("round with follow-ups"), *NEEDED)
    reading.by_assistant(told("unconfirmed round"))
    confirmed = told("confirmed round")
    reading.by_assistant(confirmed)
    reading.confirm(confirmed)
    weak = told("weak round")
    reading.by_chat(weak, *NEEDED)
    reading.follow_up(weak, "Nobody measured it afterward.")
    reading.by_chat(weak, *NEEDED)
    reading.by_chat("/read/shift/" + attempts["shift"].split("/")[-1])
    reading.by_chat("/read" + found(r'"(/story/[0-9a-z]{26})', "/stories")[0])


def simulated_design():
    room = attempts["read design"] = form("/design/url-shortener", level="senior")
    design(room)
    words = first(r'"(/read/\w+/\w+)', get(room))
    if words + "/follow-ups" in get(words):
        reading.follow_up(words, "The database takes every click, so I'd size its pool for that.")
    reading.by_friend(words)


def whole_loop():
    loop = attempts["loop"] = form("/mocks", company="meta", level="senior", seed="11")
    for number in range(1, 6):
        room = form(f"{loop}/rounds/{number}")
        session = next(each for each in found(SESSION, loop) if each not in rounds)
        rounds.append(session)
        if room != session:
            design(room)
        else:
            for item in range(max(map(int, found(r"Question 1 of (\d)", session)), default=1)):
                form(session + "/item", item=item)
                if "data-slug" in get(session):
                    practice.solve(session, item, "accepted/solution.py")
                else:
                    answer(session, item)
        finish(session)
        read(session)


def begin_round(name, kind, seconds):
    """Stops in the middle of the conversation."""
    session, room = start(f"{name} {kind} round", kind, seconds)
    if room != session:
        attempts[f"{name} {kind} room"] = room
    if talks(session):
        clarify(session, kind, seconds)
        chat(session, "Could you give me a hint?", seconds=seconds)
    if session + "/answer" in get(session):
        for message in STORY[:3]:
            wait(seconds=seconds)
            form(session + "/answer", item=0, text=message, talk="yes")
    elif room.startswith("/design/"):
        practice.begin_design(room, seconds)
        practice.sketch(room, seconds)
    elif kind == "incident":
        form(room + "/talk/say", text="Are customers affected?")
    elif kind == "assisted":
        form(room + "/ask", text="Compare versions as lists of numbers")
    elif kind == "reviews":
        comment(room, 0)
    return session


def abandoned_rounds():
    """Nobody ends these, so their time runs out."""
    for kind in ("coding", "behavioral", "chosen design"):
        begin_round("abandoned", kind, 30)
        wait(60)


def running_rounds():
    """Their clocks still run on the morning after the last day. The shortest round takes ten minutes."""
    set_clock("2026-12-10T07:52:00Z")
    # The recorded code reviews are in Python.
    form("/plan", company="meta", level="staff", date="2027-01-18", hours="1.5", language="python", list=lists["kept"].split("/")[-1])
    for kind in VARIANTS:
        begin_round("open", kind, 1)
    form(begin_round("paused", "coding", 1) + "/pause")
    assert program.now() < program.moment(program.MORNING), "The rounds must start before the recorded morning."


STEPS = (tuesday_evening, *(partial(finished_round, kind) for kind in VARIANTS), readings, simulated_design, whole_loop, abandoned_rounds)
