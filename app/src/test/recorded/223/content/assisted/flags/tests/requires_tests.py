from check import equal, test
from website import Site, rule


@test("a flag is off while the one it requires is disabled")
def _():
    site = Site()
    site.define("wallet", rule(), enabled=False)
    site.define("one-click", rule(), requires=["wallet"])
    equal(False, site.on("one-click"))
    site.define("wallet", rule())
    equal(True, site.on("one-click"))


@test("requirements are checked for each user")
def _():
    site = Site()
    site.define("payments", rule(("country", "in", ["DE"])))
    site.define("wallet", rule(), requires=["payments"])
    site.define("one-click", rule(), requires=["wallet"])
    equal(True, site.on("one-click", "ada", country="DE"))
    equal(False, site.on("one-click", "bob", country="FR"))
