from check import equal, test, that
from website import Site, rule


@test("a thousand checks read the flag once")
def _():
    site = Site()
    site.define("beta", rule(("id", "in", [f"user-{number}" for number in range(500)])))
    equal(500, sum(site.on("beta", f"user-{number}") for number in range(1_000)))
    that(site.database.reads <= 1, f"the database was read {site.database.reads} times")


@test("turning a flag off works at once")
def _():
    site = Site()
    site.define("beta", rule())
    equal(True, site.on("beta"))
    site.define("beta", rule(), enabled=False)
    equal(False, site.on("beta"))
