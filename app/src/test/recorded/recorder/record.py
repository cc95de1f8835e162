"""Records what an old version of Onsite keeps, shows and accepts.

    JAVA_HOME=... python3 record.py CHECKOUT FORMAT

CHECKOUT is a folder with that version, built by its ./onsite. FORMAT names the new folder beside this one. The commands come from commands.txt,
where FAILED stands for the id of a lab's submission that has a story.
"""
import gzip
import json
import re
import shutil
import sqlite3
import subprocess
import sys
from pathlib import Path

import coaching
import debriefs
import mocks
import notebook
import program
import transcripts
from practice import STEPS, attempts, last_evening, practice, rounds, squashes
from program import RECORDED, call, first, found, get, run, text
from asking import answers_to_long_requests, answers_to_requests, public_routes, short

MONTHS = "Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec"
CALCULATED = re.compile("/(today|plan|progress|roadmap|review|problems|questions|practice)$")
VERDICTS = "Accepted|Wrong Answer|Time Limit Exceeded|Runtime Error|Compile Error|Doesn.t compile|Thread-safe|Lost update|Stage . passed|Bug found"
RESULTS = r"\b\d+ of \d+\b(?:: (?:Strong yes|Strong no|Yes|No)\b)?|[\d,]+ (?:stories|hints|hidden tests|wrong proposals?)|\b(?:Caught|Merged|Missed|Paused|Solved)\b|You found the cause|You guessed [a-z ]+|Read by [a-z ]+"
CONVERSATION = re.compile(r"/(interview/session|interviewer|design/[a-z0-9-]+|capacity/[a-z-]+|drill/[a-z-]+|assisted/[a-z-]+|reviews/[a-z-]+|negotiation|read/round)/\w{26}")
NEXT_MORNING = "2026-12-11T08:00:00Z"


def hints():
    """How the hints of labs and bug squashes begin."""
    files = [*program.work.glob("content/labs/*/*/hints.md"), *program.work.glob("content/squash/*/squash.yaml")]
    return [hint for file in files for hint in re.findall(r"(?m)^(?:\d\.|  -) ([\w ,]{20,})", file.read_text())]


def facts(path, shown):
    """What the candidate typed, and the money, dates, verdicts, scores and hints that a page showed. Not the words around them."""
    there = [value for value in [*program.typed, *hints()] if all(line.strip() in shown for line in value.splitlines())]
    if path == "/progress" and "Payments" in there:  # also a topic's name, which its tips don't always pick
        there.remove("Payments")
    if path in [*attempts.values(), *rounds, "/lessons"]:
        there += re.findall(RESULTS, shown)
    if path == "/progress":
        there += re.findall(r"Passed \d+ of \d+", shown)
    if not CALCULATED.search(path):
        there += [fact for fact in notebook.IMPORTED if fact in shown]
    if not path.startswith("/lists/"):  # elsewhere, these titles weren't typed, and may be the planner's choice
        there = [value for value in there if value not in notebook.LISTED]
    if path == attempts["capacity"]:
        there += re.findall(r"\d+ ms\b", shown)
    if not CALCULATED.search(path):
        there += re.findall(r"[$€][\d.,]*\d[KMB]?", shown) + re.findall(VERDICTS, shown)[:1]
        there += [" ".join(date) for date in re.findall(rf"\b({MONTHS})[a-z]* (\d+)\b", shown)]
    return sorted({line.strip() for value in there for line in value.splitlines() if line.strip()})


def votes(pages):
    """The vote of each debrief, and the decision of each loop."""
    headings = {path: re.search(r'<h\d id="(?:score|state)">([^<]*)', get(path)) for path in pages}
    return {path: text(heading.group(1)) for path, heading in headings.items() if heading}


def pack(source, target):
    with open(target, "wb") as out, gzip.GzipFile("", "wb", 9, out, 0) as zipped:
        zipped.write(Path(source).read_bytes())


def addresses():
    """Every address that shows what the candidate did."""
    submissions = found(r'"(/submissions/[0-9a-z]{26})"', "/submissions")
    api = ["/api/v1/submissions/" + s.split("/")[-1] for s in submissions]
    api += ["/api/v1/problems"] + [f"/api/v1/problems?state={s}" for s in ("solved", "attempted", "untouched")]
    api += [f"/api/v1/drafts/{d}" for d in ("two-sum/python", "top-k-frequent/java")]
    pages = ["/today", "/plan", "/progress", "/review", "/problems", "/roadmap", "/questions", "/questions/lost-increments",
             "/questions/deadlock-conditions", "/day", "/submissions", "/problems/two-sum/submissions", "/interview/two-sum", "/mocks", *submissions]
    pages += found(r'"(/own/[0-9a-z]+)"', "/plan")
    for loop in found(r'"(/mocks/[0-9a-z]{26})"', "/mocks"):
        pages.append(loop)
        for interviewer in found(r"(/interviewer/[0-9a-z]{26})", loop):
            pages += [f"{interviewer}?round={n}" for n in (1, 2)]
    pages += rounds
    api.append("/api/v1/drafts/two-sum/python/earlier")
    pages += ["/applications", "/stories", "/offers", "/pay", "/negotiation", "/design/url-shortener", "/practice",
              "/kata/hit-counter", "/object/parking-lot?stage=1", "/object/parking-lot?stage=3", "/applications.ics"]
    pages += found(r'"(/applications/[0-9a-z]{26})"', "/applications")
    pages += [f"/stories?open={s}" for s in found(r'"/stories\?open=([0-9a-z]{26})', "/stories")]
    pages += found(r'"(/story/[0-9a-z]{26})', "/stories")
    pages += found(r'"(/offers/[0-9a-z]{26})"', "/offers")
    pages += found(r'"(/negotiation/[0-9a-z]{26})"', "/negotiation")
    pages += found(r'"(/design/url-shortener/[0-9a-z]{26})"', "/design/url-shortener")
    api += ["/api/v1/submissions/" + page.split("/")[-1] for page in attempts.values() if "/submissions/" in page]
    api += [f"/api/v1/drafts/{d}/python" for d in ("lab:whos-alive-stage-2", "squash:menu-of-the-day")]
    pages += [*attempts.values(), "/cards", "/assisted/flags", "/reviews/problems", "/reviews/threads", "/drill/shop-is-down",
              "/capacity/how-many-customers", "/capacity/smallest-pool", "/lab/unique-ids?stage=1", "/lab/whos-alive?stage=2",
              "/squash/phone-book", "/squash/menu-of-the-day", "/object/library?stage=4"]
    api += [f"/api/v1/drafts/{d}" for d in ("levels:time-clock-stage-2/python", "integration:reprice-catalog-stage-1/python", "sql:sign-in-by-email/sql")]
    pages += ["/lessons", "/levels/time-clock?stage=2", "/integration/reprice-catalog?stage=1", "/sql/sign-in-by-email"]
    pages += [mocks.subject(attempts[name]) for name in ("round with follow-ups", "unconfirmed round")]
    pages += ["/lists", notebook.lists["kept"], notebook.lists["restored"], "/lists?deleted=" + notebook.lists["deleted"].split("/")[-1]]
    pages += ["/import", "/cards/decks", *notebook.NOTED]
    return visible(api), visible(pages)


def visible(paths):
    """Leaves out the earlier work that an open mock round hides."""
    return [path for path in dict.fromkeys(paths) if call("GET", path)[0] != 409]


def write(name, value):
    (to / name).write_text(json.dumps(value, indent=1, ensure_ascii=False) + "\n")


def record_folder():
    """The data folder, the export, and what the commands and pages show the next morning."""
    export = program.work / "export.json"
    export.write_text(run("export", "-").stdout)
    pack(export, to / "export.json.gz")
    database = program.work / "vacuumed.db"
    with sqlite3.connect(program.home / "onsite.db") as whole:
        whole.execute("vacuum into ?", [str(database)])
    pack(database, to / "onsite.db.gz")
    for command in ("stats", "plan", "today"):
        write(f"{command}.json", json.loads(run(command, "--json").stdout))
    server = program.serve()
    try:
        api, pages = addresses()
        said = {path: json.loads(get(path)) for path in api}
        shown = {path: facts(path, text(get(path))) for path in pages}
        write("votes.json", votes(pages))
    finally:
        program.stop(server)
    for path, value in said.items():
        if path.startswith("/api/v1/drafts") and isinstance(value, dict):
            for key in ("version", "writer", "edit"):  # they belong to an open editor
                value.pop(key, None)
    judged = [value for path, value in said.items() if "/submissions/" in path]
    for submission in judged[4:]:
        submission.pop("cases", None)  # four show what there is
    write("api.json", said)
    (to / "pages.txt").write_text("".join(path + "\n" + "".join(f"  {fact}\n" for fact in all) for path, all in shown.items()))


def readiness():
    """The verdict on the Progress page, and how many rounds of each discipline were passed."""
    page = get("/progress")
    rows = re.findall(r"(?s)<li.*?</li>", first(r'<ul class="readiness">(.*?)</ul>', page))
    tallies = {text(first(r"<a [^>]*>(.*?)</a>", row)): text(row[row.rindex("<span"):]).replace("\n", " ") for row in rows}
    return {"summary": text(first(r'id="ready">(.*?)</h1>', page)), **tallies}


def read(pages, reader):
    """The lines that a reader finds, for each page that has any."""
    return {path: lines for path, page in pages.items() if (lines := reader(page))}


def record_conversations():
    """Transcripts, advice, points and readiness in the morning, and again when the open rounds have expired and the tutor is back."""
    open_again()
    said, advice, points, ready = {}, {}, {}, {}
    for moment in (program.MORNING, NEXT_MORNING):
        program.clock.write_text(moment)
        server = program.serve()
        try:
            if moment == program.MORNING:
                pages = [page for page in addresses()[1] if CONVERSATION.match(page)]
                pages += [page for page in found(mocks.SESSION, "/mocks") if page not in pages]
            else:
                pages = [page for name, page in attempts.items() if re.match("(open|paused) .* round", name)]
                pages += notebook.TUTORED
            shown = {path: get(path) for path in pages}
            said[moment] = read(shown, transcripts.transcript)
            advice[moment] = read(shown, debriefs.advice)
            points[moment] = read(shown, debriefs.points)
            ready[moment] = readiness()
        finally:
            program.stop(server)
    program.stop_the_clock()
    write("transcripts.json", said)
    write("advice.json", advice)
    write("points.json", points)
    write("readiness.json", ready)


def record_usage():
    """How each command is used, as its help says."""
    lines, left, helps = [], [""], {}
    while left:
        if left[0] not in helps:
            helps = dict(zip(left, program.run_all([[*each.split(), "--help"] for each in left])))
        command = left.pop(0)
        _, said = helps[command]
        synopsis = re.search(r"Usage: ((.+\n)(\s{10,}.+\n)*)", said).group(1)
        lines.append(re.sub(r"\s+", " ", synopsis).strip())
        lines += ["  " + option for option in re.findall(r"\S.*default: .*", said) if option.startswith("-")]
        if "[OPTIONS]" in synopsis:
            lines += ["  " + option for option in re.findall(r"(?m)^ {2,6}(?:-\w, )?(--[a-z-]+=?)", said)]
        if "\nCommands:\n" in said:
            commands = said[said.index("\nCommands:\n"):]
            left += [f"{command} {name}".strip() for name in re.findall(r"(?m)^  ([a-z]+) ", commands)]
    (to / "usage.txt").write_text("\n".join(dict.fromkeys(lines)) + "\n")


def record_commands():
    """What each command prints as JSON, and how it exits."""
    open_again()
    files = program.gather("files")
    lines = []
    listed = (RECORDED / "recorder/commands.txt").read_text()
    commands = listed.replace("FAILED", attempts["failed lab"].split("/")[-1]).splitlines()
    ran = program.run_all([[str(files / word[1:]) if word[0] == "@" else word for word in command.split()] for command in commands])
    for command, (code, out) in zip(commands, ran):
        lines += [f"$ {command}", f"exit {code}"]
        if "--json" in command:
            json_now = json.dumps(short(json.loads(out)), ensure_ascii=False) if out else "nothing"
            lines.append(json_now.replace(str(files), "@"))
    (to / "commands.txt").write_text("\n".join(lines) + "\n")


def open_again():
    """Goes back to the recorded database, which is what each test begins with."""
    for file in program.home.glob("onsite.db*"):
        file.unlink()
    (program.home / "onsite.db").write_bytes(gzip.decompress((to / "onsite.db.gz").read_bytes()))


def record_requests(name, answers):
    open_again()
    server = program.serve()
    try:
        (to / name).write_text(answers().replace(str(program.work), "@"))
    finally:
        program.stop(server)


def record_routes():
    (to / "routes.txt").write_text("".join(route + "\n" for route in public_routes()))


def record_code():
    """The names that people's code can use, as the tests list them."""
    lister = RECORDED.parent / "java/onsite/app/CodeNames.java"
    subprocess.run([program.java / "javac", "-proc:none", "-d", program.work / "names", lister], check=True)
    shutil.rmtree(to / "code", ignore_errors=True)
    subprocess.run([program.java / "java", "-cp", f"{program.work}/names:{program.built}", "onsite.app.CodeNames",
                    program.root / "engine", to / "code", program.work / "compiled"], check=True)


def check():
    """Nothing may tell where it was recorded, or be too large for a repository."""
    places = [f"{place}/".encode() for place in (program.work, program.root, RECORDED, program.java.parent, Path.home())]
    for file in (each for each in to.rglob("*") if each.is_file()):
        data = file.read_bytes()
        assert len(data) <= 1 << 20, file
        data = gzip.decompress(data) if file.suffix == ".gz" else data
        assert not [place for place in places if place in data], file


def all_steps():
    """In the order of time. The tutor comes before the first mock round, which would turn it off."""
    friday = STEPS.index(squashes)
    return [*STEPS[:friday], *notebook.STEPS, *STEPS[friday:], *mocks.STEPS, *coaching.STEPS, last_evening, notebook.follow_a_list, mocks.running_rounds]


if __name__ == "__main__":
    program.prepare(sys.argv[1])
    to = RECORDED / sys.argv[2]
    to.mkdir(exist_ok=True)
    practice(all_steps())
    program.stop_the_clock()
    record_folder()
    record_conversations()
    record_usage()
    record_commands()
    record_requests("requests.txt", answers_to_requests)
    record_requests("long-requests.txt", answers_to_long_requests)
    record_routes()
    record_code()
    check()
