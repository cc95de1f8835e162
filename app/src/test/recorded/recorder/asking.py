"""Sends a request to every route that the manual shows, and notes the answers."""
import json
import re

import program
from practice import CAUSE, attempts, code, content, files_of, integration_code, lab_code, level_code, python, sql_code
from program import RECORDED, call, get

API = "/api/v1"
# Outside the API. The manual names these in its text.
PAGES = ("/health", "/metrics", "/export.json", "/import", "/simulator", "/transcripts")
asked = []
latest = ""  # the id in the latest answer that had one


def public_routes():
    """The routes in the manual's tables, such as GET /api/v1/problems/{slug}."""
    public = (program.root / "docs/api.md").read_text().split("## Private routes")[0]
    return [f"{method} {API}{path}" for method, path in re.findall(r"(?m)^\| `([A-Z]+) (/\S+)`", public)]


def short(value):
    """A few elements of each list show its fields."""
    if isinstance(value, dict):
        return {key: short(each) for key, each in value.items()}
    return [short(each) for each in value[:3]] if isinstance(value, list) else value


def ask(method, path, body=""):
    """Sends a request, and notes how the server answered. LATEST in the path stands for the latest id."""
    global latest
    body = body if isinstance(body, str) else json.dumps(body)
    kind = "application/json" if body.startswith("{") else "application/x-www-form-urlencoded"
    sent = (None, None) if method == "GET" else (body.encode(), kind)
    status, headers, reply = call(method, path.replace("LATEST", latest), *sent)
    answer = str(status)
    if headers.get("Content-Type") and status not in (204, 303):
        answer += " " + headers["Content-Type"].split(";")[0]
    if "json" in answer and status < 400 and path != "/export.json":
        value = json.loads(reply)
        latest = value.get("id", latest) if isinstance(value, dict) else latest
        answer += " " + json.dumps(short(value), ensure_ascii=False)
    asked.append((f"{method} {path} {body}".strip(), answer))
    print(asked[-1][0][:150], "  ", answer[:100], flush=True)


def answers():
    lines = "".join(f"{line}\n  {answer}\n" for line, answer in asked)
    asked.clear()
    return lines


def last(address):
    return address.split("/")[-1]


def answers_to_requests():
    for page in PAGES:
        ask("GET", page)
    problem = free_problem()
    problems()
    drafts(problem)
    submissions()
    judge(problem)
    conversation_of_a_drill()
    room = attempts["open chosen design room"]
    for action, fields in (("go", "step=deep-dive"), ("run", ""), ("end", "")):
        ask("POST", f"{room}/{action}", fields)
    return answers()


def free_problem():
    """One that no open round is about."""
    slugs = sorted(each.name for each in content("problems").iterdir() if each.name != "range-sums")
    return next(slug for slug in ["two-sum", *slugs] if call("GET", f"{API}/drafts/{slug}/python/earlier")[0] == 200)


def problems():
    for path in ("", "?topic=arrays", "?difficulty=easy", "?state=solved", "/two-sum", "/range-sums", "/nonsense"):
        ask("GET", f"{API}/problems{path}")


def drafts(problem):
    draft = f"{API}/drafts/{problem}/python"
    for body in ({"source": "# First"}, {"source": "# Second"}, "{"):
        ask("PUT", draft, body)
    for path in (draft, draft + "/earlier", f"{API}/drafts/{problem}/cobol"):
        ask("GET", path)
    for name in ("open coding round", "open debugging round", "paused coding round", "open assessment round"):
        slug = program.first(r'data-slug="([a-z-]+)', get(attempts[name]))
        draft = f"{API}/drafts/{slug}/python"
        in_round = f"{draft}?round={last(attempts[name])}"
        if call("GET", in_round)[0] != 409:  # a later round on the same problem hides it
            break
    ask("PUT", in_round, {"source": "# In the round"})
    ask("GET", in_round)
    ask("GET", draft + "/earlier")


def submissions():
    """One of each kind, whether or not an open round hides it."""
    for page in attempts.values():
        if "/submissions/" in page:
            ask("GET", f"{API}/submissions/{last(page)}")
    ask("GET", f"{API}/submissions/{last(attempts['pasted solution'])}/events")
    ask("GET", API + "/submissions/nonsense")


def judge(problem):
    body = code(problem, "accepted/solution.py")
    ask("POST", API + "/submissions", {**body, "complexity": "n log n"})
    ask("POST", API + "/submissions", {**body, "problem": "nonsense"})
    ask("POST", API + "/submissions", {**body, "source": "def ("})
    ask("POST", API + "/submissions?wait=false", body)
    ask("GET", API + "/submissions/LATEST/events")
    ask("GET", API + "/submissions/LATEST")
    ask("POST", API + "/runs", body)
    ask("POST", API + "/runs?wait=false", body)
    ask("GET", API + "/submissions/LATEST/events")
    two_sum = {"problem": "two-sum", "language": "python", "source": (RECORDED / "200/files/wrong.py").read_text()}
    ask("POST", API + "/runs", {**two_sum, "inputs": "nums = [3, 4]\ntarget = 7"})
    ask("POST", API + "/submissions", two_sum)
    ask("POST", API + "/judgements", body)
    ask("POST", API + "/judgements", {**body, "version": "stale"})


def conversation_of_a_drill():
    ask("POST", API + "/drill", {"drill": "nonsense"})
    ask("POST", API + "/drill", {"drill": "shop-is-down", "talk": True})
    for action in ("do", "pin", "tell"):
        ask("POST", f"{API}/drill/{action}", {})


def answers_to_long_requests():
    """Those that wait for a simulation, a compiler, a database, or the shop."""
    program_files = {name: source for name, source in files_of("squash/phone-book/program").items() if name != "README.md"}
    for body in (level_code("time-clock", 1), integration_code("reprice-catalog", 1), sql_code("follows"), sql_code("orders-in-march", "wrong_answer"),
                 python("squash:phone-book", program_files)):
        ask("POST", API + "/submissions", body)
    for language, ending in (("cpp", "cpp"), ("typescript", "ts")):
        ask("POST", API + "/submissions", {"problem": "two-sum", "language": language, "source": (RECORDED / f"226/files/solution.{ending}").read_text()})
    ask("POST", API + "/submissions", lab_code("unique-ids", 1, "counts-in-memory"))
    ask("POST", API + "/submissions/LATEST/replays", lab_code("unique-ids", 1))
    ask("GET", API + "/submissions/LATEST/events")
    ask("POST", API + "/drill", {"drill": "shop-is-down", "seed": 7})
    for action in ("point the monitor at /categories/1", "nonsense"):
        ask("POST", API + "/drill/do", {"action": action})
    ask("POST", API + "/drill/pin", {"text": "cheaper tea"})
    ask("POST", API + "/drill/tell", {"text": "We are looking into it.", "next": "10m", "about": ["browse"]})
    ask("GET", API + "/drill")
    ask("GET", API + "/drill/changes")
    for cause in ({}, {**CAUSE, "where": "nonsense"}, {**CAUSE, "since": "unknown"}):
        ask("POST", API + "/drill/stop", cause)
    return answers()
