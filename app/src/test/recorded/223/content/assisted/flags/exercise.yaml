name: Feature flags
language: python
difficulty: easy
minutes: 60
topics: [rules, missing-values, graphs, caching]

stages:
  - name: Two tests fail
    minutes: 15
    tests: tests.py
    hidden: hidden1.py
    task: |
      The new checkout is on for app version 2.9 and later, but people with 2.10 don't get it. And the home page crashes for
      users whose country we don't know. Make the tests pass, and follow the rules in the README.
  - name: Flags that need other flags
    minutes: 20
    tests: requires_tests.py
    hidden: hidden2.py
    task: |
      A flag can already list other flags under `requires`, but nothing reads that yet. A flag must only be on for a user if all
      the flags that it requires are on for that user, too. Those may require further flags. A flag that requires itself,
      directly or through others, is off.
  - name: A hundred times the load
    minutes: 20
    tests: load_tests.py
    hidden: hidden3.py
    task: |
      Every page is about to check dozens of flags, and some conditions list 50,000 user ids. As long as the database doesn't
      change, a server may read each key only once. After that, a check must take the same time however long the lists are.
      Calling `database.revision()` is free.

explanations:
  - file: flags.py
    at: def is_on(
    says: >
      Loads the flag. If it exists and is enabled, its rules decide.
  - file: flags.py
    at: def _decide(
    says: >
      Finds the first rule whose conditions all match, and checks whether the user is in that rule's rollout. Later rules don't
      count.
  - file: store.py
    at: def get(
    says: >
      Reads the flag's JSON from the database and parses it, on every call. It returns `None` for an unknown key.
  - file: store.py
    at: def save(
    says: >
      Parses the definition first, so that an invalid one raises an error before it reaches the database.
  - file: conditions.py
    at: def matches(
    says: >
      Looks up the user's attribute with square brackets, and passes it to the condition's operator.
  - file: conditions.py
    at: def version_at_least(
    says: >
      Compares the two versions as strings, character by character.
  - file: rollout.py
    at: def in_rollout(
    says: >
      Hashes the flag's key and the user's id to a number from 0 to 99. Raising the percentage only ever adds users.

questions:
  - ask: Is the flag on? Answer True or False.
    code: |
      site = Site()
      site.define("wallet", rule(("country", "not_in", ["US"]), percent=0), rule(("app", "version_at_least", "3")))
      site.define("one-click", rule(), requires=["wallet"])
      return site.on("one-click", app="3.0.0")
  - ask: How many times has the database been read after this?
    code: |
      site = Site()
      site.define("wallet", rule())
      site.define("one-click", rule(), requires=["wallet"])
      site.on("one-click")
      site.on("wallet")
      site.define("dark-mode", rule())
      site.on("one-click")
      return site.database.reads
