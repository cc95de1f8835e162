"""A finished and an unfinished mock round of every type, and a whole loop, on the last days."""
import re

import practice
import program
import reading
from practice import attempts, content, files_of, hand_in, python, rounds, staged
from program import call, first, form, found, get, set_clock, wait

SESSION = r"/interview/session/[0-9a-z]{26}"
NEEDED = ("result", "sound")  # of a story, and of another answer
ANSWERS = ("Last May, carts showed stale prices. I gave each price a version, and calls fell by 90%.",
           "Our nightly import took nine hours. I measured it, removed a query per row, and got twelve minutes.",
           "A teammate wanted a rewrite. We compared both plans on paper, and agreed to replace one module first.",
           "I deleted a queue by mistake, told the team at once, and added a confirmation to the tool.")


def subject(session):
    return "/read/round/" + session.split("/")[-1]


def start(name, kind):
    """Returns the round's address, and the page where the work happens."""
    wait(1)
    before = found(SESSION, "/mocks")
    room = form("/mocks/single", type=kind)
    session = attempts[name] = next(each for each in found(SESSION, "/mocks") if each not in before)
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
    source = (program.root / f"content/threads/{slug}/python/correct/reference.py").read_text()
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
    folder = program.root / "content/objects" / slug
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


def code_review(room):
    for number in range(3):
        wait(2)
        form(room + "/answer", number=number, claim="merge")
        form(room + "/next", number=number)


WORK = {"coding": coding, "levels": levels, "integration": integration, "sql": sql, "threads": kata, "lab": lab, "squash": squash,
        "object-design": object_design, "design": design, "reviews": code_review, "assisted": practice.assisted, "incident": practice.talk,
        "behavioral": answer, "project": answer, "cross-functional": answer}


def has_words(session):
    return call("GET", subject(session))[0] == 200


def finished_round(kind):
    session, room = start(f"finished {kind} round", kind)
    WORK[kind](room)
    finish(session)
    if has_words(session):
        reading.by_chat(subject(session))


def finished_rounds():
    set_clock("2026-12-08T19:00:00Z")
    for kind in WORK:
        finished_round(kind)


def told(name):
    session, _ = start(name, "behavioral")
    answer(session)
    finish(session)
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
        reading.by_chat(subject(session))


def unfinished_rounds():
    for kind, work in WORK.items():
        session, _ = start(f"open {kind} round", kind)
        if work is answer:
            answer(session)


STEPS = (finished_rounds, readings, simulated_design, whole_loop, unfinished_rounds)
