"""Ten days of practice, in the forms and requests that pages send."""
import html
import json
import re
import urllib.parse

import program
from program import call, first, form, found, get, send, set_clock, text, until, wait

rounds = []  # the addresses of mock rounds
attempts = {}  # the addresses of other attempts, by a name for each


def review(*ratings):
    for rating in ratings:
        asked = get("/review")
        card = first(r'name="card" value="([^"]+)', asked)
        since = first(r'name="since" value="(\d+)', asked)
        wait(seconds=7 + 2 * rating)
        shown = get(f"/review?show=1&card={card}&since={since}")
        form("/review", card=card, since=since, seen=first(r'name="seen" value="(\d+)', shown), rating=rating)


LANGUAGES = {"java": "java", "py": "python", "go": "go"}


def code(problem, file):
    source = (program.solutions / "problems" / problem / "submissions" / file).read_text()
    return {"problem": problem, "language": LANGUAGES[file.rsplit(".")[-1]], "source": source}


def hand_in(body, minutes, verdict, path="/api/v1/submissions"):
    wait(minutes)
    answer = send("POST", path, body)
    assert answer["verdict"] == verdict, answer
    return answer["id"]


def submit(problem, file, minutes, verdict, **more):
    return hand_in({**code(problem, file), **more}, minutes, verdict)


def write_draft(problem, language, *texts):
    for edit, source in enumerate(texts, 1):
        wait(5)
        body = {"source": source, "complexity": "n", "writer": "page", "edit": edit, "base": 0}
        send("PUT", f"/api/v1/drafts/{problem}/{language}", body)


def done(exercise, times, rating, minutes):
    wait(minutes)
    form(exercise + "/done", times=times, rating=rating, minutes=minutes)


def example(page):
    if "RangeSums" in page:  # a class has calls instead of an input
        return {"input": "RangeSums([5,-2,8,1])\nsum(1, 3)", "expected": "7"}
    shown = {name: first(rf"<dt>{label}</dt>\s*<dd><pre[^>]*>(.*?)</pre>", page) for name, label in (("input", "Input"), ("expected", "(?:Answer|Output)"))}
    return {name: html.unescape(re.sub("<[^>]*>", "", value)) for name, value in shown.items()}


def solve(session, item, file):
    form(session + "/item", item=item)
    page = get(session)
    problem = first(r'data-slug="([a-z-]+)', page)
    wait(2)
    form(session + "/ask", item=item, question=0)
    for message in ("May I change the input?", "How large can the input get?", "The brute force tries every pair, which is O(n^2) time."):
        wait(seconds=30)
        form(session + "/ask", item=item, text=message)
    wait(3)
    form(session + "/approach", item=item, text="One pass, and a map of what I met", time="n", space="n")
    form(session + "/test", item=item, **example(page))
    body = {**code(problem, file), "item": item}
    send("PUT", session + "/code", {**body, "source": "# First the main path"})
    wait(9)
    send("PUT", session + "/code", body)
    for action in ("run", "submit"):
        wait(3)
        submitted = send("POST", f"{session}/{action}", body)["id"]
        assert "event: verdict" in get(f"/api/v1/submissions/{submitted}/events")
    form(session + "/complexity", item=item, time="n", space="1")


def grade(page, action, *grades, **fields):
    for waive in found(r'action="([^"]*/waive)"', page):  # the form only shows with the advice
        form(waive)
    for i, criterion in enumerate(found(r'name="(grade\.[a-z-]+)"', page)):
        fields[criterion] = grades[i % len(grades)]
    form(action, fields)


def monday():
    set_clock("2026-11-30T18:00:00Z")
    form("/plan", company="meta", level="senior", date="2027-01-18", hours="2", off="THURSDAY",
         **{"dates-off": "2026-12-24, 2026-12-25"}, language="python", known="arrays")
    review(3, 3, 1, 4, 2, 3)
    write_draft("two-sum", "python", "seen = {}", "seen = {}\nfor price in prices:", "seen = {}  # price to index")
    write_draft("top-k-frequent", "java", "// Count first, then a heap of k")
    submit("two-sum", "wrong_answer/loses_duplicates.go", 9, "WA")
    form("/problems/two-sum/clarifications/0")
    form("/problems/two-sum/hints/0")
    submit("two-sum", "accepted/solution.py", 8, "AC", complexity="n")


def tuesday():
    set_clock("2026-12-01T18:30:00Z")
    review(3, 3, 2, 3, 3, 1, 4)
    submit("climbing-stairs", "time_limit_exceeded/plain_recursion.py", 12, "TLE")
    submit("climbing-stairs", "accepted/solution.py", 15, "AC", complexity="n^2")
    submit("single-number", "accepted/solution.go", 6, "AC")


def wednesday():
    set_clock("2026-12-02T19:00:00Z")
    accepted = code("kth-largest", "accepted/Solution.java")
    hand_in(accepted, 5, "AC", "/api/v1/runs")
    hand_in({**accepted, "inputs": "nums = [5,5,1]\nk = 2"}, 1, "AC", "/api/v1/runs")
    hand_in({**accepted, "source": "class {"}, 3, "CE")
    solved = hand_in({**accepted, "complexity": "n"}, 20, "AC")
    form(f"/submissions/{solved}/rating", rating=1)
    form(f"/submissions/{solved}/rating", rating=2)
    done("/questions/lost-increments", 0, 3, 25)
    done("/questions/deadlock-conditions", 0, 1, 15)
    form("/questions/deadlock-conditions/undo")
    for name in ("Maze", "Typed by mistake"):
        form("/plan/exercises", name=name, link="https://example.com/maze", topic="heaps", difficulty="medium", minutes="40")
    own = found(r"/plan/exercises/([0-9a-z]+)/remove", "/plan")
    done("/own/" + own[0], 0, 2, 50)
    form(f"/plan/exercises/{own[-1]}/remove")


def begin(path, **fields):
    rounds.append(form(path, fields))
    return rounds[-1]


def mock_interview():
    set_clock("2026-12-04T17:00:00Z")
    loop = form("/mocks", company="meta", level="senior", seed="7")
    interviewer = found(r"(/interviewer/[0-9a-z]{26})", loop)[0]
    one = begin(loop + "/rounds/1")
    form(interviewer + "/hint", round=1, item=0, hint=0)
    form(interviewer + "/say", round=1, item=0, text="Yes, you may.")
    solve(one, 0, "accepted/solution.py")
    form(one + "/pause")
    wait(11)
    form(one + "/resume")
    solve(one, 1, "accepted/Solution.java")
    if len(found(r'name="item" value="(2)"', one)):
        form(one + "/item", item=2)
        form(one + "/notes", item=2, text="The outage in May, and what I changed")
    wait(5)
    form(one + "/end")
    form(one + "/predict", guess="yes")
    grade(one, one + "/grade", "yes", "no")
    grade(interviewer, interviewer + "/grade", "yes", "strong-yes", "no", round=1, remark="Explains well, tests late")

    set_clock("2026-12-05T10:00:00Z")
    two = begin(loop + "/rounds/2")
    form(two + "/hint", item=0)
    solve(two, 0, "accepted/solution.go")
    form(two + "/end")
    form(two + "/predict", guess="strong-yes")
    grade(two, two + "/grade", "yes")
    three = begin(loop + "/rounds/3")
    wait(6)
    form(three + "/pause")


def sunday():
    set_clock("2026-12-06T11:00:00Z")
    review(3, 3, 3, 1)
    form("/review/undo")
    review(2, 4, 3)
    interview = begin("/interview/two-sum")
    wait(20)
    form(interview + "/end")
    form("/day/wins", text="Cut the build from 20 minutes to 6")
    form("/day/wins", text="Not a win")
    form(f"/day/wins/{found(r'/day/wins/([0-9a-z]+)/strike', '/day')[0]}/strike")


def second_week():
    set_clock("2026-12-07T20:00:00Z")
    form("/problems/merge-intervals/editorial")
    submit("merge-intervals", "wrong_answer/SortsByEnd.java", 20, "WA")
    submit("merge-intervals", "accepted/Solution.java", 10, "AC", complexity="n log n")
    done("/questions/lost-increments", 1, 4, 15)
    set_clock("2026-12-07T23:59:59.950Z")  # handed in before midnight, judged after it
    submit("subarray-sum", "wrong_answer/totals_in_a_set.py", 0, "WA")

    set_clock("2026-12-08T18:00:00Z")
    get("/today")
    review(3, 3, 4, 3, 2)
    submit("two-sum", "accepted/Solution.java", 7, "AC")
    crash = "class Solution:\n    def single_number(self, nums):\n        return nums[len(nums)]\n"
    hand_in({"problem": "single-number", "language": "python", "source": crash}, 5, "RTE")


def last_evening():
    assert program.now() < program.moment("2026-12-09T22:00:00Z"), "The mock rounds must end before the last evening."
    set_clock("2026-12-09T22:00:00Z")
    form("/plan", company="meta", level="staff", date="2027-01-18", hours="1.5", language="java")
    form("/plan/interviews", {"with": "meta", "on": "2027-02-01"})
    get("/today")
    review(3, 2)


def applications():
    set_clock("2026-12-01T12:00:00Z")
    a = [form("/applications", company=c, role=r).replace("/applications?changed=", "/applications/")
         for c, r in (("Harbor Lights", "Backend engineer"), ("Initech", "Site reliability engineer"), ("Fernhill", "Staff engineer"), ("Meta", "Software engineer"))]
    form("/applications", company="Typed too late", on="2026-11-20")
    harbor, initech, fernhill, meta = a
    set_clock("2026-12-03T12:00:00Z")
    form(harbor + "/move", to="screen")
    form(harbor, company="Harbor Lights", role="Backend engineer", contact="Recruiting team", email="jobs@example.com",
         topic="Payments", notes="Asked about on-call. They use Go and Kafka.", next="interview", date="2026-12-15", time="14:30", what="Two coding rounds")
    form(harbor + "/since", on="2026-12-02")
    form(initech + "/move", to="screen")
    wait(1)
    page = get(initech.replace("/applications/", "/applications?changed="))
    form(initech + "/undo", at=first(r'name="at" value="(\d+)"', page))
    form(fernhill + "/move", to="screen")
    wait(60)
    form(fernhill + "/move", to="rejected")
    form(meta + "/move", to="onsite")
    form(meta, company="Meta", role="Software engineer", next="interview", date="2027-01-18")
    set_clock("2026-12-08T12:00:00Z")
    form(initech + "/write/status")
    form(initech + "/write/status/signature", name="A. Candidate")
    form(fernhill + "/write/feedback")


def stories():
    set_clock("2026-12-02T08:00:00Z")
    written = []
    for title, answers in (("Stale prices", ["ownership", "made-a-mistake"]), ("The slow import", ["dive-deep"]), ("Typed twice", ["ownership"])):
        action = first(r'action="(/stories/[0-9a-z]{26})"', get("/stories/new"))
        form(action, title=title, situation=f"{title}: carts showed yesterday's prices.", task="I was on call.",
             action="I gave every price a version, and tested it in one store.", result="Calls fell by 90%.", answers=answers)
        written.append(action)
        wait(3)
    seen = first(r'name="seen" value="([0-9]+)"', get(written[1]))
    form(written[1], title="The slow import", situation="The nightly import took nine hours.", task="I owned the import.",
         action="I measured first, and found one query per row.", result="It takes 12 minutes.", answers=["dive-deep"], seen=seen)
    form(written[2] + "/remove")
    wait(5)
    told = written[0].replace("/stories/", "/story/")
    form(told + "/done", rating=3, minutes=2, times=0)
    begun = first(r'action="(/stories/[0-9a-z]{26})"', get("/stories/new"))
    form(begun, title="The lost backup", situation="Nobody had ever tried to restore one.")


def offers():
    set_clock("2026-12-07T09:00:00Z")
    form("/offers", company="Harbor Lights", level="L5", base="180K", bonus="15", stock="200K", schedule="25/25/25/25", **{"sign-on-1": "30K"})
    form("/offers", company="Fernhill", base="150K", options="100,000", strike="5", exits="250M 10%", **{"all-shares": "100M", "preferred-price": "5"})
    form("/offers", company="Initech", currency="USD", base="170K")
    ids = found(r"/offers/([0-9a-z]{26})/remove", "/offers")
    assert len(ids) == 3, ids
    wait(2)
    form(f"/offers/{ids[2]}", company="Initech", currency="USD", base="175K", bonus="10")
    wait(2)
    form(f"/offers/{ids[1]}/copy")
    copy = [i for i in found(r"/offers/([0-9a-z]{26})/remove", "/offers") if i not in ids][0]
    wait(2)
    form(f"/offers/{copy}/remove")
    form("/offers/weights", {"weight-team": 5, "weight-commute": 1, f"rate-team-{ids[0]}": 5, f"rate-commute-{ids[0]}": 2})
    form("/pay", company="Harbor Lights", total="250K")
    form("/pay", company="Initech", total="120K")
    form(f"/pay/{found(r'/pay/([0-9a-z]{26})/remove', '/pay')[-1]}/remove")
    form("/pay/private", limit="210K")


def negotiations():
    set_clock("2026-12-08T09:00:00Z")
    google = form("/negotiation/example", example="google")
    for seq, (kind, amount) in enumerate((("writing", ""), ("data", ""), ("base", "240K"), ("sign", "")), 1):
        wait(1)
        form(google, {"seq": seq, "say": kind, f"amount-{kind}": amount})
    form(google + "/guess", guess="half")
    attempts["negotiation"] = google
    again = form(google + "/replay", move=2)
    wait(1)
    form(again, {"seq": 3, "say": "stock", "amount-stock": "600K"})
    own = form("/negotiation", company="Harbor Lights", base="180K", bonus="15", stock="200K", rival="Fernhill", **{"rival-average": "150K"})
    form(own, {"seq": 1, "say": "range", "amount-range": ""})
    attempts["open negotiation"] = own


ESTIMATES = {"requests": "{} * 101 / 86,400 * 2", "codes": "{} * 1825"}


def say(room, *messages, seconds=60):
    for message in messages:
        wait(seconds=seconds)
        form(room + "/say", text=message)


def links(room):
    """The number varies between interviews."""
    number, million = re.search(r"([\d,.]+)( million)? new links a day", text(get(room))).groups()
    return round(float(number.replace(",", "")) * (1_000_000 if million else 1))


def begin_design(room, seconds=60):
    """Clarifies, estimates in words, and draws the first parts."""
    say(room, "How many links do people create per day?", "How often does each link get clicked?", "Do links expire? And is there a peak?",
        "Which color is the logo?", "I'll assume that links never change.", seconds=seconds)
    latest = found(r'id="said-(\d+)"', room)[-1]
    form(room + "/say", text="Can people edit a link?", correct=latest)
    form(room + "/go", step="estimate")
    say(room, f"That's about {round(links(room) * 202 / 86_400, -2):,.0f} requests per second at peak.",
        "For storage I get roughly 50 TB.", "Can I have a hint?", seconds=seconds)


def sketch(room, seconds=60):
    form(room + "/go", step="design")
    form(room + "/note", api="POST /links, GET /{code}")
    form(room + "/note", data="links: code, target, expires")
    for edit in ({"what": "create", "name": "api", "x": 200, "y": 80}, {"what": "enter", "to": "api"},
                 {"what": "create", "name": "postgres", "x": 420, "y": 80, "from": "api"}):
        wait(seconds=seconds)
        form(room + "/edit", edit)
    say(room, "The API looks up each code in Postgres. I'd add a cache, because reads dominate.", "Does that look right so far?", seconds=seconds)


def design(room):
    begin_design(room)
    for each in ESTIMATES:
        wait(2)
        form(room + "/estimate", id=each, text=ESTIMATES[each].format(links(room)))
    sketch(room)
    form(room + "/note", api="POST /links, GET /{code} returns 302", data="links: code, target, expires, with code as the primary key")
    form(room + "/part", part="cache", caller="")
    form(room + "/undo")
    wait(10)
    form(room + "/draw", text=content("designs/url-shortener/reference.yaml").read_text())
    form(room + "/go", step="deep-dive")
    for _ in range(2):
        page = get(room)
        say(room, "The database takes every read, so I expect latency to rise a little.")
        if "/run" in page:
            form(room + "/run", {"error-rate": "0", "latency": "20 ms"})
        else:
            form(room + "/say", text="I'd let the database serve what the cache no longer has.")
        wait(4)
        form(room + "/next")
    form(room + "/end")
    form(room + "/guess", guess="yes")


def designs():
    set_clock("2026-12-05T14:00:00Z")
    attempts["design"] = form("/design/url-shortener", level="senior")
    design(attempts["design"])
    attempts["left design"] = form("/design/url-shortener", level="staff")
    say(attempts["left design"], "How many regions do we run in?")


def katas():
    set_clock("2026-12-06T15:00:00Z")
    folder = program.solutions / "threads/hit-counter"
    for language, file, verdict in (("java", "broken/no-lock.java", "WA"), ("java", "correct/synchronized.java", "AC"),
                                    ("python", "python/correct/reference.py", "AC"), ("go", "go/broken/no-lock.go", "WA")):
        hand_in({"problem": "kata:hit-counter", "language": language, "source": (folder / file).read_text()}, 6, verdict)


def object_designs():
    set_clock("2026-12-07T16:00:00Z")
    lot = program.solutions / "objects/parking-lot"
    form("/object/parking-lot/clarifications/0?stage=1")
    form("/object/parking-lot/hints/0?stage=1")
    files = {}
    for stage in (1, 2):
        files |= {file.name: file.read_text() for file in (lot / f"stage-{stage}/solution").iterdir()}
        if stage == 1:
            wrong = next((lot / "stage-1/wrong").iterdir())
            bad = files | {file.name: file.read_text() for file in wrong.rglob("*.java")}
            hand_in({"problem": "object:parking-lot-stage-1", "language": "java", "files": bad}, 20, "WA")
        hand_in({"problem": f"object:parking-lot-stage-{stage}", "language": "java", "files": files}, 15, "AC")


def content(path):
    return program.work / "content" / path


def files_of(folder):
    return {file.name: file.read_text() for file in content(folder).iterdir()}


def python(exercise, files):
    return {"problem": exercise, "language": "python", "files": files}


def staged(exercise, stage, folder):
    """The last stage has the name of the whole exercise."""
    return f"{exercise}-stage-{stage}" if (folder / f"stage-{stage + 1}").exists() else exercise


def keep(name, page, submission):
    attempts[name] = f"{page}/submissions/{submission}"


def own_cards():
    set_clock("2026-12-02T21:00:00Z")
    cards = []
    for question, answer in (("What does fsync promise?", "That the data is on the device."), ("Why add jitter?", "Clients retry at different times."),
                             ("Asked by mistake?", "Remove it.")):
        cards.append(first(r'action="(/cards/[0-9a-z]{26})"', get("/cards")))
        form(cards[-1], question=question, answer=answer)
        wait(1)
    seen = first(r'name="seen" value="([0-9]+)"', get(cards[0]))
    form(cards[0], question="What does fsync promise?", answer="That the file survives a power failure.", seen=seen)
    form(cards[2] + "/remove")
    form("/review", card=cards[0].split("/")[-1], since=0, seen=0, rating=3)
    attempts.update({"card": cards[0], "new card": cards[1]})


def lab_code(lab, stage, mistake=None):
    """The solution of a stage, or a broken version together with the solution that it extends."""
    solution = next(content(f"labs/{lab}/stage-{stage}/solution").glob("*.py"))
    source = solution.read_text()
    if mistake:
        broken = content(f"labs/{lab}/stage-{stage}/broken/{mistake}.py").read_text()
        source += "\n\n" + re.sub(r"(?s).*from solution import (\w+) as Solution", r"Solution = \1", broken)
    return python(staged(f"lab:{lab}", stage, content(f"labs/{lab}")), {solution.name: source})


def labs():
    set_clock("2026-12-03T18:00:00Z")
    ids, alive = "/lab/unique-ids", "/lab/whos-alive"
    form(ids + "/hints/0?stage=1")
    keep("failed lab", ids, hand_in(lab_code("unique-ids", 1, "counts-in-memory"), 8, "WA"))
    form(ids + "/hints/1?stage=1")
    attempts["replayed lab"] = form(attempts["failed lab"] + "/replay")
    assert "event: verdict" in get(f"/api/v1/submissions/{attempts['replayed lab'].split('/')[-1]}/events")
    hand_in(lab_code("unique-ids", 1), 6, "AC")
    keep("lab", ids, hand_in(lab_code("unique-ids", 2), 14, "AC"))
    wait(10)
    keep("passed stage", alive, hand_in(lab_code("whos-alive", 1), 12, "AC"))
    form(alive + "/hints/100?stage=2")
    keep("open lab", alive, hand_in(lab_code("whos-alive", 2, "believes-old-news"), 15, "WA"))
    write_draft("lab:whos-alive-stage-2", "python", "# Only a higher number is news")


def squashes():
    set_clock("2026-12-04T08:00:00Z")
    book, menu = "/squash/phone-book", "/squash/menu-of-the-day"
    files = files_of("squash/phone-book/program") | {"tests.txt": content("squash/phone-book/example.txt").read_text()}
    del files["README.md"]
    hand_in(python("squash:phone-book", files), 5, "AC", "/api/v1/runs")
    form(book + "/hints/0")
    keep("failed squash", book, hand_in(python("squash:phone-book", files), 10, "WA"))
    form(book + "/hints/1")
    files["main.py"] = "import unicodedata\n" + files["main.py"].replace("print(run(book, line))", 'print(run(book, unicodedata.normalize("NFC", line)))')
    keep("squash", book, hand_in(python("squash:phone-book", files), 12, "AC"))
    files = files_of("squash/menu-of-the-day/program")
    del files["README.md"]
    form(menu + "/hints/0")
    keep("open squash", menu, hand_in(python("squash:menu-of-the-day", files), 15, "WA"))
    write_draft("squash:menu-of-the-day", "python", "//// menus.py\n# Who changes the list?\n")


def review_solution(room, number):
    """Proves a flaw if there is one, and repairs it."""
    page = get(room)
    shown = html.unescape(first(r'<code class="language-python">(.*?)</code>', page))
    for line in content("reviews.tsv").read_text().splitlines()[1:]:
        key, evidence = line.split("\t")
        problem, file = key.removeprefix("problem:").split("/", 1)
        flawed = content(f"problems/{problem}/submissions/{file}").read_text()
        if all(each in flawed for each in shown.splitlines()):
            if "wrong_answer" in file:
                names = re.findall(r"(?m)^(\w+) = ", first(r'<textarea id="input"[^>]*>([^<]*)', get(room + "?open=wrong")))
                form(room + "/input", number=number, text="\n".join(f"{name} = {json.dumps(value)}" for name, value in zip(names, json.loads(evidence))))
                form(room + "/repair", number=number, text=code(problem, "accepted/solution.py")["source"])
            else:
                form(room + "/answer", number=number, claim="slow", growth=evidence)
            return
    form(room + "/answer", number=number, claim="merge")


def code_reviews():
    set_clock("2026-12-05T18:00:00Z")
    room = attempts["review"] = form("/reviews/problems", language="python")
    for number in range(3):
        wait(2)
        review_solution(room, number)
        form(room + "/next", number=number)
    room = attempts["open review"] = form("/reviews/threads", language="python")
    wait(2)
    form(room + "/answer", number=0, claim="suspect")
    form(room + "/next", number=0)


def decide(room, move, **fields):
    wait(2)
    form(f"{room}/{move}", fields, offer=first(r'name="offer" value="(\d+)"', get(room)))


def assisted(room):
    form(room + "/test")
    form(room + "/ask", text="Compare versions as lists of numbers")
    decide(room, "apply")
    form(room + "/undo")
    form(room + "/ask", text="Compare versions as lists of numbers")
    decide(room, "apply")
    form(room + "/ask", text="Return early for a missing attribute")
    decide(room, "another")
    decide(room, "apply")
    form(room + "/ask", button="test")
    decide(room, "discard")
    form(room + "/test")
    form(room + "/next", stage=1)
    form(room + "/ask", text="Check required flags recursively")
    decide(room, "apply")
    wait(10)
    form(room + "/stop")
    form(room + "/answer", answer0="False", answer1="4")
    form(room + "/replay")


def assisted_rounds():
    set_clock("2026-12-06T18:00:00Z")
    room = attempts["assisted"] = form("/assisted/flags")
    assisted(room)
    wait(30)
    room = attempts["open assisted"] = form("/assisted/flags")
    files = files_of("assisted/flags/program")
    files["conditions.py"] += "# Versions are compared as text\n"
    wait(3)
    form(room + "/ask", text="Why does version 2.10 fail?", version=call("POST", room + "/save", b"")[1]["Code-Version"],
         code="\n".join(f"//// {name}\n{source}" for name, source in sorted(files.items())))
    form(room + "/ask", button="fix")


DRILL = "/drill/shop-is-down"
CAUSE = {"where": "monitor", "what": "false-alarm", "since": "Set up the Christmas page"}


def paged():
    """Begins a shift, and returns its address when the pager rings."""
    shift = send("POST", "/api/v1/drill", {"drill": "shop-is-down"})["address"]
    until(lambda: json.loads(get("/api/v1/drill"))["page"])
    form(shift + "/acknowledge")
    return shift


def shifts():
    set_clock("2026-12-07T11:00:00Z")
    shift = attempts["shift"] = paged()
    send("POST", "/api/v1/drill/pin", {"text": "Christmas page"})
    form(shift + "/note", text="Only the monitor fails")
    form(shift + "/tell", text="Our own check is wrong, and the shop works.", about="nothing", next="10m")
    send("POST", "/api/v1/drill/do", {"action": "point the monitor at /categories/21"})
    until(lambda: not json.loads(get("/api/v1/drill"))["failing"])
    form(shift + "/over")
    until(lambda: shift + "/cause" in get(shift))
    form(shift + "/cause", CAUSE)
    form(shift + "/postmortem", cause="The page that we check has moved.", response="I pointed the monitor at the new one.", changes="Redirect pages that move.")
    wait(30)
    attempts["open shift"] = paged()
    form(attempts["open shift"] + "/end")  # and the cause is never named


def talk(room):
    for said in ("Are customers affected?", "What changed?", "What does the monitor check?"):
        wait(1)
        form(room + "/talk/say", text=said)
    form(room + "/talk/do", words="point the monitor at /categories/21")
    form(room + "/talk/cause", CAUSE)
    form(room + "/talk/say", text="Whether users notice anything.")
    form(room + "/talk/end")
    form(room + "/talk/guess", guess="yes")


def conversations():
    set_clock("2026-12-07T13:00:00Z")
    attempts["conversation"] = form(DRILL, talk="yes")
    talk(attempts["conversation"])
    wait(20)
    attempts["open conversation"] = form(DRILL, talk="yes")
    form(attempts["open conversation"] + "/talk/say", text="Which requests fail?")


def capacities():
    set_clock("2026-12-07T14:00:00Z")
    study = attempts["open capacity"] = form("/capacity/smallest-pool")
    until(lambda: "The shop is ready" in get(study))
    form(study + "/end")
    wait(10)
    study = attempts["capacity"] = form("/capacity/how-many-customers")
    until(lambda: "The shop is ready" in get(study))
    form(study + "/measure", value=2)
    until(lambda: "The shop is ready" in get(study))
    form(study + "/answer", load=3, months=0)  # so low that it counts on a busy computer, too
    until(lambda: study + "/end" not in get(study))


def library():
    set_clock("2026-12-07T17:00:00Z")
    files = {}
    for stage in (1, 2, 3, 4):
        files |= files_of(f"objects/library/python/stage-{stage}/solution")
        keep("object design", "/object/library", hand_in(python(staged("object:library", stage, content("objects/library")), files), 10, "AC"))


def single_rounds():
    set_clock("2026-12-07T18:00:00Z")
    kata = attempts["kata round"] = begin("/mocks/single", type="threads")
    drawn = first(r'"/kata/([a-z-]+)', get(kata))
    other = ({"running-average", "print-in-order"} - {drawn}).pop()
    body = {"problem": "kata:" + drawn, "language": "python", "source": content(f"threads/{drawn}/python/correct/reference.py").read_text()}
    keep("kata", "/kata/" + drawn, hand_in(body, 12, "AC"))
    form(kata + "/end")
    form(kata + "/predict", guess="yes")
    grade(kata, kata + "/grade", "yes", "strong-yes")
    body = {"problem": "kata:" + other, "language": "python", "source": next(content(f"threads/{other}/python/broken").iterdir()).read_text()}
    keep("open kata", "/kata/" + other, hand_in(body, 9, "WA"))
    attempts["drill round"] = form("/mocks/single", type="incident")
    talk(attempts["drill round"])
    squash = begin("/mocks/single", type="squash")
    wait(15)
    form(squash + "/end")
    lab = attempts["lab round"] = begin("/mocks/single", type="lab")
    wait(5)
    form(lab + "/pause")


def level_code(task, level, folder="accepted"):
    source = next(content(f"levels/{task}/submissions/{folder}").glob("*.py")).read_text()
    return {"problem": f"levels:{task}" + (f"-stage-{level}" if level < 4 else ""), "language": "python", "source": source}


def levels():
    set_clock("2026-12-03T06:00:00Z")
    for level in (1, 2, 3, 4):
        keep("levels", "/levels/settings", hand_in(level_code("settings", level), 12, "AC"))
    hand_in(level_code("time-clock", 1), 9, "AC")
    keep("open levels", "/levels/time-clock", hand_in(level_code("time-clock", 2, "wrong_answer"), 14, "WA"))
    write_draft("levels:time-clock-stage-2", "python", "# An overlap is never negative")


def integration_code(exercise, part, folder="solution"):
    files = {name: source for name, source in files_of(f"integration/{exercise}/{folder}").items() if name.endswith(".py")}
    return python(f"integration:{exercise}" + (f"-stage-{part}" if part < 4 else ""), files)


def integrations():
    set_clock("2026-12-03T08:00:00Z")
    for part in (1, 2, 3, 4):
        keep("integration", "/integration/upload-archive", hand_in(integration_code("upload-archive", part), 12, "AC"))
    keep("open integration", "/integration/reprice-catalog", hand_in(integration_code("reprice-catalog", 1, "starter"), 10, "WA"))
    write_draft("integration:reprice-catalog-stage-1", "python", "//// main.py\n# Follow the cursor\n")


def sql_code(exercise, folder="accepted"):
    return {"problem": "sql:" + exercise, "language": "sql", "source": next(content(f"sql/{exercise}/submissions/{folder}").iterdir()).read_text()}


def sql():
    """A query, a schema, a race and a slow query."""
    set_clock("2026-12-03T10:00:00Z")
    for exercise in ("orders-in-march", "follows", "last-item-in-stock"):
        keep("failed " + exercise, "/sql/" + exercise, hand_in(sql_code(exercise, "wrong_answer"), 6, "WA"))
        keep(exercise, "/sql/" + exercise, hand_in(sql_code(exercise), 5, "AC"))
    form("/sql/sign-in-by-email/hints/0")
    keep("slow sql", "/sql/sign-in-by-email", hand_in(sql_code("sign-in-by-email", "too_much_work"), 7, "TLE"))
    write_draft("sql:sign-in-by-email", "sql", "-- The index needs the same expression")


def more_languages():
    set_clock("2026-12-03T11:00:00Z")
    for language, ending in (("cpp", "cpp"), ("javascript", "js"), ("typescript", "ts")):
        source = (program.RECORDED / f"226/files/solution.{ending}").read_text()
        keep(language, "", hand_in({"problem": "two-sum", "language": language, "source": source}, 5, "AC"))


def lessons():
    set_clock("2026-12-03T11:30:00Z")
    right = re.findall(r"(?m)^  right: (.*)", content("lessons/hashing.md").read_text())
    answers = urllib.parse.urlencode({f"answer-{i}": answer for i, answer in enumerate(right)})
    for lesson in ("hashing", "prefix-sums"):  # the second stays open, because these aren't its answers
        assert call("POST", f"/lesson/{lesson}/check", answers.encode(), "application/x-www-form-urlencoded")[0] == 200
    form("/worked/url-shortener/open")


# In the order of time.
STEPS = (monday, applications, tuesday, stories, wednesday, own_cards, levels, integrations, sql, more_languages, lessons, labs, squashes, mock_interview,
         designs, code_reviews, sunday, katas, assisted_rounds, offers, shifts, conversations, capacities, object_designs, library, single_rounds,
         negotiations, second_week)


def practice(steps):
    set_clock("2026-11-30T18:00:00Z")
    server = program.serve()
    try:
        for step in steps:
            step()
            print(step, flush=True)
    finally:
        program.stop(server)
