from check import equal, test, that
from website import Site, rule


@test("unknown and disabled flags are off")
def _():
    site = Site()
    site.define("checkout", rule(), enabled=False)
    equal(False, site.on("checkout"))
    equal(False, site.on("typo"))


@test("the first rule that matches decides")
def _():
    site = Site()
    site.define("checkout", rule(("country", "in", ["DE"]), percent=0), rule())
    equal(False, site.on("checkout", "ada", country="DE"))
    equal(True, site.on("checkout", "bob", country="FR"))


@test("a rollout reaches about its share of users")
def _():
    site = Site()
    site.define("checkout", rule(percent=20))
    reached = sum(site.on("checkout", f"user-{number}") for number in range(500))
    that(75 <= reached <= 125, f"it reached {reached} of 500 users")


@test("version 2.10 is newer than 2.9")
def _():
    site = Site()
    site.define("checkout", rule(("app", "version_at_least", "2.9")))
    equal(True, site.on("checkout", "ada", app="2.10"))
    equal(False, site.on("checkout", "bob", app="2.8.5"))


@test("a user without a country gets the default")
def _():
    site = Site()
    site.define("banner", rule(("country", "in", ["DE"])))
    equal(False, site.on("banner"))
