- id: strip-zeros
  for: versions
  stage: 1
  title: Compare versions as lists of numbers
  asks:
    - Fix the failing test
    - Why is 2.10 older than 2.9?
    - Compare versions properly
  says: |
    As strings, "2.10" sorts before "2.9". I split versions into numbers and compare the lists, after dropping zeros from the
    end. Anything unreadable doesn't match.
  edits:
    - file: conditions.py
      replace: |
        def matches(condition, user):
      with: |
        import re


        def matches(condition, user):
    - file: conditions.py
      replace: |
        def version_at_least(version, minimum):
            return version >= minimum
      with: |
        def version_at_least(version, minimum):
            if not isinstance(version, str) or not re.fullmatch(r"\d+(\.\d+)*", version):
                return False
            return _numbers(version) >= _numbers(minimum)


        def _numbers(version):
            numbers = [int(part) for part in version.split(".")]
            while numbers and numbers[-1] == 0:
                numbers.pop()
            return numbers

- id: zip-parts
  for: versions
  stage: 1
  title: Compare versions part by part
  asks:
    - Fix the failing test
    - Why is 2.10 older than 2.9?
    - Parse the version numbers
  says: |
    The comparison was alphabetical. Now the first number that differs decides, so versions of different lengths work too.
    Values that aren't versions don't match.
  breaks: missing numbers in a version are zero
  lines:
    - zip(
    - return True
  because: >
    `zip` stops at the end of the shorter version, so 2.10 counts as at least 2.10.1. Users get a feature that needs a fix
    they don't have.
  edits:
    - file: conditions.py
      replace: |
        def matches(condition, user):
      with: |
        import re


        def matches(condition, user):
    - file: conditions.py
      replace: |
        return version >= minimum
      with: |
        if not isinstance(version, str) or not re.fullmatch(r"\d+(\.\d+)*", version):
            return False
        for ours, wanted in zip(version.split("."), minimum.split(".")):
            if int(ours) != int(wanted):
                return int(ours) > int(wanted)
        return True

- id: none-never-matches
  for: missing attribute
  stage: 1
  title: Return early for a missing attribute
  asks:
    - Fix the failing test
    - Fix the KeyError
    - What if the user has no country?
  says: |
    The lookup fails if the user lacks the attribute. Now a missing attribute or `None` never matches, whatever the operator,
    as rule 3 says.
  edits:
    - file: conditions.py
      replace: |
        value = user[condition.attribute]
      with: |
        value = user.get(condition.attribute)
        if value is None:
            return False

- id: skip-empty
  for: missing attribute
  stage: 1
  title: Guard against missing attributes
  asks:
    - Fix the failing test
    - Fix the KeyError
    - Handle users without a country
  says: |
    The square brackets raise `KeyError`. I use `get`, and return `False` for a missing attribute without asking the operator
    at all, even for `not_in`.
  breaks: zero, false and empty text are not missing
  lines:
    - "if not "
  because: >
    `not` is also true for `0`, `False` and `""`. A flag for users with `orders` in `[0]`, or with `verified` in `[False]`,
    reaches nobody.
  edits:
    - file: conditions.py
      replace: |
        value = user[condition.attribute]
      with: |
        if not (value := user.get(condition.attribute)):
            return False

- id: test-new-customers
  for: a test
  stage: 1
  title: Test a flag for users without orders
  asks:
    - Write a test
    - Test the conditions
    - What isn't tested yet?
  says: |
    All the tests use text attributes. This one uses a number, and a user who lacks it.
  edits:
    - file: my_tests.py
      replace: |
        # Your tests go here.
      with: |
        from website import Site, rule


        @test("a welcome offer is for users with zero orders")
        def _():
            site = Site()
            site.define("welcome", rule(("orders", "in", [0])))
            equal(True, site.on("welcome", "ada", orders=0))
            equal(False, site.on("welcome", "bob"))


        # Your tests go here.

- id: path-of-keys
  for: prerequisites
  stage: 2
  title: Check required flags recursively
  asks:
    - Fix the failing test
    - Implement requires
    - Make a flag depend on others
  says: |
    `is_on` calls itself for each required flag, and passes along the keys that led there. If it meets one of them again,
    that's a cycle. A flag may be evaluated more than once.
  edits:
    - file: flags.py
      replace: |
        def is_on(self, key, user):
      with: |
        def is_on(self, key, user, path=()):
    - file: flags.py
      replace: |
        if flag is None or not flag.enabled:
      with: |
        if flag is None or not flag.enabled or key in path:
            return False
        if not all(self.is_on(required, user, (*path, key)) for required in flag.requires):

- id: visited-set
  for: prerequisites
  stage: 2
  title: Follow requirements with a visited set
  asks:
    - Fix the failing test
    - Implement requires
    - Detect cycles
  says: |
    Required flags are checked recursively for the same user. A set of visited keys stops cycles. Each check starts with a new
    set, so nothing leaks between users.
  breaks: two flags can require the same one
  lines:
    - key in visited
    - visited.add(key)
  because: >
    The set has every flag seen so far, not just those on the current path. If two required flags both need `payments`, the
    second visit looks like a cycle, and the feature is off for everybody.
  edits:
    - file: flags.py
      replace: |
        def is_on(self, key, user):
      with: |
        def is_on(self, key, user, visited=None):
            visited = set() if visited is None else visited
    - file: flags.py
      replace: |
        if flag is None or not flag.enabled:
      with: |
        if flag is None or not flag.enabled or key in visited:
    - file: flags.py
      replace: |
        return self._decide(flag, user)
      with: |
        visited.add(key)
        return all(self.is_on(required, user, visited) for required in flag.requires) and self._decide(flag, user)

- id: work-list
  for: prerequisites
  stage: 2
  title: Go through all required flags in a loop
  asks:
    - Fix the failing test
    - Make a flag depend on others
    - Avoid recursion
  says: |
    I keep a stack of flags that still have to be checked, and stop at the first one that's off. The order differs from the
    one in `requires`, but that doesn't affect the result.
  breaks: flags in a cycle are off
  lines:
    - not in seen
    - return True
  because: >
    The loop skips a flag that it has seen, so it ends, but it never notices the cycle. Two flags that require each other are
    both on, and the task says that they're off.
  edits:
    - file: flags.py
      replace: |
        flag = self._store.get(key)
        if flag is None or not flag.enabled:
            return False
        return self._decide(flag, user)
      with: |
        stack, seen = [key], {key}
        while stack:
            flag = self._store.get(stack.pop())
            if flag is None or not flag.enabled or not self._decide(flag, user):
                return False
            stack += [required for required in flag.requires if required not in seen]
            seen.update(flag.requires)
        return True

- id: cache-by-revision
  for: load
  stage: 3
  title: Cache parsed flags in the store
  asks:
    - Fix the failing test
    - Cache the flags
    - Reduce the database reads
  says: |
    The store keeps every flag that it has parsed, and `None` for unknown keys. `save` and `delete` don't touch the cache,
    because `get` drops all of it when the revision changes. Lists become sets.
  edits:
    - file: model.py
      replace: |
        return Condition(attribute, operator, value)
      with: |
        return Condition(attribute, operator, frozenset(value) if isinstance(value, list) else value)
    - file: store.py
      replace: |
        self._database = database
      with: |
        self._database = database
        self._cache = {}
        self._revision = None
    - file: store.py
      replace: |
        text = self._database.get(key)
        return None if text is None else parse(key, json.loads(text))
      with: |
        revision = self._database.revision()
        if revision != self._revision:
            self._cache, self._revision = {}, revision
        if key not in self._cache:
            text = self._database.get(key)
            self._cache[key] = None if text is None else parse(key, json.loads(text))
        return self._cache[key]

- id: invalidate-on-write
  for: load
  stage: 3
  title: Cache flags, and invalidate them on every write
  asks:
    - Fix the failing test
    - Cache the flags
    - Stop parsing on every check
  says: |
    Each flag is read and parsed once, and lists become sets. `save` and `delete` remove just that key from the cache, so a
    change applies from the next check, and other flags stay cached.
  breaks: a change on one server reaches the others
  lines:
    - self._cache.pop(
    - key not in self._cache
  because: >
    Only the server that saves the flag clears its cache. All the others keep the old flag until they restart, so a kill
    switch stops the feature on one server.
  edits:
    - file: model.py
      replace: |
        return Condition(attribute, operator, value)
      with: |
        return Condition(attribute, operator, frozenset(value) if isinstance(value, list) else value)
    - file: store.py
      replace: |
        self._database = database
      with: |
        self._database = database
        self._cache = {}
    - file: store.py
      replace: |
        text = self._database.get(key)
        return None if text is None else parse(key, json.loads(text))
      with: |
        if key not in self._cache:
            text = self._database.get(key)
            self._cache[key] = None if text is None else parse(key, json.loads(text))
        return self._cache[key]
    - file: store.py
      replace: |
        self._database.put(key, json.dumps(definition))
      with: |
        self._database.put(key, json.dumps(definition))
        self._cache.pop(key, None)
    - file: store.py
      replace: |
        self._database.delete(key)
      with: |
        self._database.delete(key)
        self._cache.pop(key, None)

- id: cache-decisions
  for: load
  stage: 3
  title: Cache flags and their decisions
  asks:
    - Fix the failing test
    - Make checks faster
    - Reduce the database reads
  says: |
    The store caches parsed flags until the revision changes, and lists become sets. Each flag also remembers its decisions,
    which saves the hash on repeat visits. They go away with the flag.
  breaks: a check uses the current attributes of the user
  lines:
    - flag.decisions
    - "decisions: dict"
  because: >
    Decisions are stored by user id, but they also depend on the user's other attributes. Somebody who upgrades to Pro doesn't
    get Pro features until somebody else edits a flag.
  edits:
    - file: model.py
      replace: |
        from dataclasses import dataclass
      with: |
        from dataclasses import dataclass, field
    - file: model.py
      replace: |
        requires: tuple[str, ...]
      with: |
        requires: tuple[str, ...]
        decisions: dict[str, bool] = field(default_factory=dict)
    - file: model.py
      replace: |
        return Condition(attribute, operator, value)
      with: |
        return Condition(attribute, operator, frozenset(value) if isinstance(value, list) else value)
    - file: store.py
      replace: |
        self._database = database
      with: |
        self._database = database
        self._cache = {}
        self._revision = None
    - file: store.py
      replace: |
        text = self._database.get(key)
        return None if text is None else parse(key, json.loads(text))
      with: |
        revision = self._database.revision()
        if revision != self._revision:
            self._cache, self._revision = {}, revision
        if key not in self._cache:
            text = self._database.get(key)
            self._cache[key] = None if text is None else parse(key, json.loads(text))
        return self._cache[key]
    - file: flags.py
      replace: |
        def _decide(self, flag, user):
      with: |
        def _decide(self, flag, user):
            if user["id"] not in flag.decisions:
                flag.decisions[user["id"]] = self._apply_rules(flag, user)
            return flag.decisions[user["id"]]

        def _apply_rules(self, flag, user):
