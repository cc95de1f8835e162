"""A scripted stand-in for a language model, which speaks the OpenAI protocol on loopback."""

import contextlib
import json
import re
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import program
import reading
from program import first, form, get, until

SETUP = "/setup/language-model"
TURNS = (
    "What would you try first, and why that?",
    "That sounds reasonable. Which input worries you the most?",
    "How would you know that it worked?",
)


def advice(request):
    """Quotes the candidate's longest line, and tightens it if it's a story."""
    lines = [json.loads(line) for line in re.findall(r'(?m)^\{"line":.*', request)]
    said = sorted((line for line in lines if "candidate" in line), key=lambda line: len(line["candidate"]))
    longest = said[-1]
    quoted = {"line": longest["line"], "quote": " ".join(longest["candidate"].split()[:5])}
    point = {
        "finding": 0,
        "habit": "trade-offs",
        "title": "Say why you chose it",
        "what": "You named your choice, but no alternative.",
        "why": "An interviewer can't tell a decision from a habit.",
        "better": "Name one other option, and say what it would cost.",
        "drill": "Take your last design, and give each part a reason.",
    }
    pieces = [{"quote": longest["candidate"]}, {"ask": "What was at stake for the team?"}]
    return json.dumps(
        {
            "id": first(r"with the id (r\w+)", request),
            "summary": "You were clear and calm, but you rarely gave a reason.",
            "keep": {**quoted, "what": "You got to the point at once."},
            "points": [{**point, **quoted}],
            "stories": [{"question": longest["question"], "pieces": pieces}],
        }
    )


class Script(BaseHTTPRequestHandler):
    def do_POST(self):
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        request = "\n".join(message["content"] for message in body["messages"])
        reply = json.dumps({"choices": [{"message": {"content": self.reply(request)}}]}).encode()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(reply)))
        self.end_headers()
        self.wfile.write(reply)

    def reply(self, request):
        if self.server.samples:
            return self.server.samples.pop(0)
        if "## The findings" in request:
            return advice(request)
        if "## Answers" in request:
            return reading.reply(request)
        self.server.turns += 1
        return json.dumps({"say": TURNS[self.server.turns % len(TURNS)], "help": 0})

    def log_message(self, *_):
        pass


def samples():
    """The replies that pass the exam for talking, in order."""
    exam = (program.root / reading.RESOURCES / "exam/talking.yaml").read_text()
    return [each.replace("''", "'") for each in re.findall(r"(?m)^  sample: '(.*)'$", exam)]


@contextlib.contextmanager
def connected():
    """Connects it in Setup, and has it pass the exam for talking."""
    with ThreadingHTTPServer(("127.0.0.1", 0), Script) as server:
        server.samples, server.turns = samples(), 0
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            form(SETUP, address=f"http://127.0.0.1:{server.server_port}/v1", model="scripted")
            form(SETUP + "/exam", job="talking")
            until(lambda: not server.samples, 60)
            form(SETUP + "/exam/wait")
            yield
        finally:
            form(SETUP + "/off")
            server.shutdown()


def send(page):
    """Presses the button that sends a round to the model."""
    form(page + "/server", host=first(r'name="host" value="([^"]+)', get(page)))
