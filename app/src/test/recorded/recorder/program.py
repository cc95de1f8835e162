"""An old version of Onsite: its commands, its server, and what a browser sends it. Its clock can be set."""
import html, json, os, re, shutil, signal, subprocess, tempfile, time
import urllib.error, urllib.parse, urllib.request
from datetime import datetime, timedelta, timezone
from pathlib import Path

RECORDED = Path(__file__).resolve().parent.parent
LAYERS = ("80", "200", "223", "226", "227", "232")  # each adds to those before it, or replaces their files
MORNING = "2026-12-10T08:00:00Z"  # after the last day
SOLUTIONS = "e147cc72c"  # the last release whose solutions fit the recorded exercises
PORT = 7581
ADDRESS = f"http://127.0.0.1:{PORT}"

CLOCK = """package onsite.app;

final class SetClock extends java.time.Clock {
    @Override
    public java.time.Instant instant() {
        try {
            String text = java.nio.file.Files.readString(java.nio.file.Path.of(System.getenv("ONSITE_CLOCK")));
            return text.contains("T")
                    ? java.time.Instant.parse(text)
                    : java.time.Instant.ofEpochMilli(System.currentTimeMillis() + Long.parseLong(text));
        } catch (java.io.IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    @Override
    public java.time.ZoneId getZone() {
        return java.time.ZoneOffset.UTC;
    }

    @Override
    public java.time.Clock withZone(java.time.ZoneId zone) {
        return this;
    }
}
"""

# Does what Main does, for each line of a file. A start of Java takes longer than most commands.
BATCH = """package onsite.app;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.terminal.Terminal;

public final class Batch {
    public static void main(String[] words) throws Exception {
        var environment = System.getenv();
        int number = 0;
        for (String line : Files.readAllLines(Path.of(words[0]))) {
            String name = words[0] + "." + number++;
            try (var out = new PrintStream(name + ".out", "UTF-8")) {
                var context = new CommandContext(Terminal.of(out, System.err, false, false, environment), environment,
                        Path.of(System.getProperty("user.home")), Path.of(environment.get("ONSITE_CONTENT")), Optional.empty(),
                        new SetClock(), FeatureRegistry.ALL);
                int exit = FastPathLauncher.run(context, port -> port, line.split("\\t"));
                Files.writeString(Path.of(name + ".exit"), String.valueOf(exit));
            }
        }
        System.exit(0);
    }
}
"""

# What was typed, so that pages can be searched for it.
typed = set()


def gather(name):
    """Copies the folders with this name from all layers into one."""
    for layer in LAYERS:
        if (RECORDED / layer / name).exists():
            shutil.copytree(RECORDED / layer / name, work / name, dirs_exist_ok=True)
    return work / name


def prepare(checkout):
    """Compiles the program's Main with the clock, beside the checkout that ./onsite has built."""
    global root, solutions, work, home, clock, java, built, command, environment
    root = Path(checkout).resolve()
    work = Path(tempfile.mkdtemp(prefix="recording-"))
    home, clock = work / "home", work / "clock"
    home.mkdir()
    gather("content")
    solutions = work / "solutions"
    solutions.mkdir()
    archive = subprocess.run(["git", "archive", SOLUTIONS + ":content", "problems", "threads", "objects"], cwd=root, capture_output=True, check=True)
    subprocess.run(["tar", "x"], input=archive.stdout, cwd=solutions, check=True)
    jar = "app.jar" if (root / "app/target/app.jar").exists() else "app-1.jar"
    built = f"{root}/app/target/{jar}:{root}/app/target/onsite/lib/*"
    source = (root / "app/src/main/java/onsite/app/Main.java").read_text()
    (work / "Main.java").write_text(source.replace("import java.time.Clock;", "").replace("Clock.systemUTC()", "new SetClock()"))
    (work / "SetClock.java").write_text(CLOCK)
    java = Path(os.environ["JAVA_HOME"]) / "bin"
    subprocess.run([java / "javac", "-proc:none", "-cp", built, "-d", work / "classes", work / "Main.java", work / "SetClock.java"], check=True)
    shutil.make_archive(work / "clock", "zip", work / "classes")  # Java only shares classes from archives
    command = [java / "java", "-Xlog:disable", "-Duser.timezone=UTC", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "--enable-native-access=ALL-UNNAMED",
               "-XX:+AutoCreateSharedArchive", f"-XX:SharedArchiveFile={work}/classes.jsa",
               "--sun-misc-unsafe-memory-access=allow", "-cp", f"{work}/clock.zip:{built}", "onsite.app.Main"]
    environment = {**os.environ, "ONSITE_HOME": str(home), "ONSITE_CLOCK": str(clock), "ONSITE_CONTENT": str(work / "content"), "TZ": "UTC"}
    stop_the_clock()
    # The first command leaves its classes for the many that follow.
    subprocess.run([*command, "stats"], env={**environment, "ONSITE_HOME": str(work / "first")}, capture_output=True, check=True)


def moment(text):
    return datetime.fromisoformat(text.replace("Z", "+00:00"))


def set_clock(text):
    clock.write_text(str(round((moment(text) - datetime.now(timezone.utc)).total_seconds() * 1000)))


def now():
    return datetime.now(timezone.utc) + timedelta(milliseconds=int(clock.read_text()))


def wait(minutes=0, seconds=0):
    clock.write_text(str(int(clock.read_text()) + (minutes * 60 + seconds) * 1000))


def stop_the_clock():
    clock.write_text(MORNING)


def run(*words):
    return subprocess.run([*command, *words], env=environment, capture_output=True, text=True, cwd=work)


def run_all(commands):
    """Returns the exit code and the output of each command, which is a list of words."""
    folder = Path(tempfile.mkdtemp(dir=work))
    (folder / "Batch.java").write_text(BATCH)
    (folder / "all").write_text("".join("\t".join(words) + "\n" for words in commands))
    *options, classes, _ = command
    subprocess.run([java / "javac", "-proc:none", "-cp", classes, "-d", folder, folder / "Batch.java"], check=True)
    subprocess.run([*options, f"{classes}:{folder}", "onsite.app.Batch", folder / "all"], env=environment, cwd=work, stdin=subprocess.DEVNULL,
                   capture_output=True, check=True)
    return [(int((folder / f"all.{n}.exit").read_text()), (folder / f"all.{n}.out").read_text()) for n in range(len(commands))]


def serve():
    process = subprocess.Popen([*command, "serve", "--port", str(PORT)], env=environment, cwd=work,
                               stdout=open(work / "server.log", "a"), stderr=subprocess.STDOUT)
    while process.poll() is None:
        try:
            get("/health")
            return process
        except (urllib.error.URLError, ConnectionError):
            time.sleep(0.2)
    raise SystemExit((work / "server.log").read_text())


def stop(process):
    process.send_signal(signal.SIGTERM)
    process.wait(60)


class NoRedirect(urllib.request.HTTPRedirectHandler):
    def redirect_request(self, *_):
        return None


plain = urllib.request.build_opener(NoRedirect, urllib.request.ProxyHandler({}))


def call(method, path, body=None, kind=None):
    request = urllib.request.Request(ADDRESS + path, data=body, method=method)
    if kind:
        request.add_header("Content-Type", kind)
    try:
        with plain.open(request, timeout=900) as response:
            return response.status, response.headers, response.read().decode(errors="replace")
    except urllib.error.HTTPError as e:
        return e.code, e.headers, e.read().decode()


def get(path):
    status, headers, body = call("GET", path)
    if status in (301, 302, 303):
        return get(headers["Location"].replace(ADDRESS, ""))
    assert status == 200, (path, status, body[:500])
    return body


def form(path, fields=(), **more):
    """Sends a form, and returns the address of the page that follows."""
    for value in [value for name, value in {**dict(fields), **more}.items() if name != "code"]:
        words = value if isinstance(value, list) else [str(value)]
        typed.update(each for each in words if re.search(r"[a-zA-Z] ?[a-z]{2}", each) and re.search("[A-Z]", each))
    data = urllib.parse.urlencode([*dict(fields).items(), *more.items()], doseq=True).encode()
    status, headers, body = call("POST", path, data, "application/x-www-form-urlencoded")
    if status == 307:  # a mock round hands over to the room of its exercise
        return form(headers["Location"].replace(ADDRESS, ""), fields, **more)
    assert status in (302, 303), (path, fields, more, status, text(body)[:1500])
    return headers["Location"].replace(ADDRESS, "").split("#")[0]


def send(method, path, value):
    status, _, body = call(method, path, json.dumps(value).encode(), "application/json")
    assert status < 300, (path, status, body)
    return json.loads(body) if body else None


def text(page):
    page = re.sub(r"(?s).*<main[^>]*>", "", page, count=1)
    page = re.sub(r"(?s)</main>.*", "", page)
    page = re.sub(r"(?s)<(script|style|svg)\b.*?</\1>", "", page)
    page = re.sub(r'<input[^>]* value="([^"]*)"[^>]*>', r"\n\1\n", page)
    page = re.sub(r"(?i)</?(a|b|code|em|i|strong|sub|sup|mark|small)\b[^>]*>", "", page)
    lines = [html.unescape(re.sub(r"\s+", " ", line)).strip() for line in re.sub(r"<[^>]*>", "\n", page).splitlines()]
    return "\n".join(line for line in lines if line)


def found(pattern, path):
    return list(dict.fromkeys(re.findall(pattern, get(path))))


def until(condition, seconds=300):
    """Waits for what happens in real time."""
    end = time.monotonic() + seconds
    while not condition():
        assert time.monotonic() < end, "It didn't happen in time."
        time.sleep(2)


def first(pattern, page):
    match = re.search(pattern, page, re.S)
    assert match, (pattern, text(page)[:1500])
    return match.group(1)
