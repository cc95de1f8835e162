import hashlib

from check import equal, test
from website import Site, rule


def matches(condition, **attributes):
    site = Site()
    site.define("flag", rule(condition))
    return site.on("flag", **attributes)


@test("missing numbers in a version are zero")
def _():
    equal(True, matches(("app", "version_at_least", "2.10.0"), app="2.10"))
    equal(True, matches(("app", "version_at_least", "2.10"), app="2.10.0"))
    equal(True, matches(("app", "version_at_least", "3.0.0.0"), app="3"))
    equal(False, matches(("app", "version_at_least", "2.10.1"), app="2.10"))
    equal(False, matches(("app", "version_at_least", "2.10.0.1"), app="2.10.0"))


@test("versions compare number by number")
def _():
    for newer, older in [("10.0", "9.9"), ("3.0.0", "2.99.99"), ("2.10", "2.1"), ("1.2", "1.1.4000"), ("20", "2"), ("2.1", "2.0.5")]:
        equal((newer, True), (newer, matches(("app", "version_at_least", older), app=newer)))
        equal((older, False), (older, matches(("app", "version_at_least", newer), app=older)))


@test("a value that is not a version does not match")
def _():
    for value in ["beta", "", "3.x", "3..1", "3.1-rc1", "3.-1", "3_1", "3.\u00b2", 3, 3.1, True]:
        equal((value, False), (value, matches(("app", "version_at_least", "0"), app=value)))


@test("a missing attribute matches no operator")
def _():
    for condition in [("a", "in", ["", None]), ("a", "not_in", ["US"]), ("a", "version_at_least", "0")]:
        equal((condition, False), (condition, matches(condition)))
        equal((condition, False), (condition, matches(condition, a=None)))


@test("zero, false and empty text are not missing")
def _():
    for value in [0, False, ""]:
        equal((value, True), (value, matches(("a", "in", [value]), a=value)))
        equal((value, True), (value, matches(("a", "not_in", ["x"]), a=value)))


@test("later rules still count after a condition that cannot match")
def _():
    site = Site()
    site.define("flag", rule(("country", "in", ["DE"])), rule(("app", "version_at_least", "2")), rule(("plan", "in", ["pro"])))
    equal(True, site.on("flag", app="beta", plan="pro"))


@test("rollouts agree with the mobile apps")
def _():
    site = Site()
    site.define("flag", rule(percent=50))
    for number in range(100):
        bucket = int.from_bytes(hashlib.sha256(f"flag:{number}".encode()).digest()[:8], "big") % 100
        equal(bucket < 50, site.on("flag", str(number)))
