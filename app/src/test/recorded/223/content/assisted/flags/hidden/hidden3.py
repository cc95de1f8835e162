import tracemalloc

from check import equal, test, that
from steps import at_most, steps
from website import Site, rule


class Text(str):
    """Compares in Python, so that steps also counts a search with `in`."""

    __hash__ = str.__hash__

    def __eq__(self, other):
        return str.__eq__(self, other)


def site_with_lists(length):
    site = Site()
    ids = [f"user-{number}" for number in range(length)]
    site.define("beta", rule(("id", "in", ids)), rule(("id", "not_in", ids)))
    site.on("beta")
    return site


@test("a change on one server reaches the others")
def _():
    first = Site()
    second = Site(first.database)
    equal(False, second.on("base"))
    first.define("base", rule())
    first.define("child", rule(), requires=["base"])
    equal([True, True], [second.on("base"), second.on("child")])
    first.define("base", rule(), enabled=False)
    equal([False, False], [second.on("child"), second.on("base")])
    first.define("base", rule())
    equal([True, True], [second.on("base"), second.on("child")])
    first.flags.delete("child")
    equal([True, False], [second.on("base"), second.on("child")])


@test("saving a flag does not hide a change by another server")
def _():
    first = Site()
    second = Site(first.database)
    first.define("beta", rule())
    equal(True, second.on("beta"))
    first.define("beta", rule(), enabled=False)
    second.define("other", rule())
    equal(False, second.on("beta"))


@test("a change during a read is not lost")
def _():
    first = Site()
    second = Site(first.database)
    first.define("beta", rule())

    def switch_off():
        first.database.after_read = lambda: None
        first.define("beta", rule(), enabled=False)

    first.database.after_read = switch_off
    second.on("beta")
    equal(False, second.on("beta"))


@test("a check uses the current attributes of the user")
def _():
    site = Site()
    site.define("reports", rule(("plan", "in", ["pro"])))
    equal([False, True, False], [site.on("reports", "ada", plan=plan) for plan in ["free", "pro", "free"]])


@test("unknown keys and required flags are read once too")
def _():
    site = Site()
    keys = [f"flag-{number}" for number in range(300)]
    site.define("base", rule())
    for key in keys:
        site.define(key, rule(), requires=["base"])
    site.database.reads = 0
    for user in ["ada", "bob"]:
        equal([True] * 300 + [False], [site.on(key, user) for key in [*keys, "typo"]])
    that(site.database.reads <= 302, f"302 keys took {site.database.reads} reads")


@test("servers with different databases share nothing")
def _():
    first, second = Site(), Site()
    first.define("beta", rule())
    second.define("beta", rule(percent=0))
    equal([True, False], [first.on("beta"), second.on("beta")])


@test("a check does not search a long list")
def _():
    short, long = site_with_lists(10), site_with_lists(10_000)
    at_most(3, steps(lambda: short.on("beta", Text("zoe"))), steps(lambda: long.on("beta", Text("zoe"))))


@test("a check does not parse or copy a long list")
def _():
    site = site_with_lists(50_000)
    tracemalloc.start()
    try:
        site.on("beta", "zoe")
        _, peak = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    that(peak < 100_000, f"one check allocated {peak:,} bytes")
