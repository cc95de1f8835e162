"""Records what the last release shows for an older folder's conversations and debriefs, where that version's record has no such file.

    JAVA_HOME=... python3 reopen.py CHECKOUT FORMAT

CHECKOUT is a folder with the last release, built by its ./onsite.
"""
import shutil
import sys

import debriefs
import mocks
import program
import record
import transcripts


def conversations():
    """The addresses of the older record, and the rounds that the Mock page lists."""
    listed = [line for line in (record.to / "pages.txt").read_text().splitlines() if record.CONVERSATION.match(line)]
    return record.visible([*listed, *program.found(mocks.SESSION, "/mocks")])


def record_missing():
    """Of the second morning, it keeps only the pages that have changed."""
    readers = {"transcripts.json": transcripts.transcript, "advice.json": debriefs.advice, "points.json": debriefs.points}
    files = {name: {} for name in [*readers, "readiness.json"]}
    record.open_again()
    for moment in (program.MORNING, record.NEXT_MORNING):
        program.clock.write_text(moment)
        server = program.serve()
        try:
            pages = {path: program.get(path) for path in conversations()}
            files["readiness.json"][moment] = record.readiness()
        finally:
            program.stop(server)
        for name, reader in readers.items():
            before = files[name].get(program.MORNING, {})
            files[name][moment] = {path: lines for path, lines in record.read(pages, reader).items() if lines != before.get(path)}
    for name, moments in files.items():
        if not (record.to / name).exists():
            record.write(name, moments)


if __name__ == "__main__":
    # Format 40 shares the exercises of 200.
    program.LAYERS = [layer for layer in program.LAYERS if int(layer) <= max(int(sys.argv[2]), 200)]
    program.prepare(sys.argv[1])
    # A friend's grades are described in the last release's words, as they are for anyone who has it.
    shutil.copy(program.root / "content/interview/rubric.yaml", program.work / "content/interview")
    record.to = program.RECORDED / sys.argv[2]
    record_missing()
    record.check()
