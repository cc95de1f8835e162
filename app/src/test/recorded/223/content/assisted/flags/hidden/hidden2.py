from check import equal, test
from website import Site, rule


def site_with(**requirements):
    site = Site()
    for key, requires in requirements.items():
        site.define(key, rule(), requires=requires)
    return site


@test("two flags can require the same one")
def _():
    site = site_with(top=["left", "right"], left=["base"], right=["base"], base=[], twice=["base", "base"])
    for _ in range(2):
        equal(True, site.on("top"))
        equal(True, site.on("twice"))


@test("flags in a cycle are off")
def _():
    site = site_with(own=["own"], a=["b"], b=["c"], c=["a"], outside=["b"], free=[])
    equal([False] * 5 + [True], [site.on(key) for key in ["own", "a", "b", "c", "outside", "free"]])


@test("every required flag has to be on")
def _():
    site = site_with(base=[], first=["unknown", "base"], last=["base", "unknown"])
    equal(False, site.on("first"))
    equal(False, site.on("last"))


@test("a flag still needs its own rules")
def _():
    site = site_with(base=[])
    site.define("disabled", rule(), requires=["base"], enabled=False)
    site.define("nobody", rule(percent=0), requires=["base"])
    equal(False, site.on("disabled"))
    equal(False, site.on("nobody"))


@test("a required flag keeps its own rollout")
def _():
    site = site_with(child=["base"])
    site.define("base", rule(percent=50))
    users = [str(number) for number in range(60)]
    equal([site.on("base", user) for user in users], [site.on("child", user) for user in users])


@test("a long chain is not mistaken for a cycle")
def _():
    site = site_with(**{f"f{number}": [f"f{number + 1}"] for number in range(40)}, f40=[])
    equal(True, site.on("f0"))
    site.flags.delete("f40")
    equal(False, site.on("f0"))
