name: Settings with transactions
order: 6
difficulty: hard
topics: [hash-map, stack, design]
aliases: [key-value store, nested transactions, rollback, snapshot isolation, conflicts]
class: Settings
levels:
  - title: Keys and values
    minutes: 5
    methods:
      - "assign(key: string, value: string) -> string"
      - "lookup(key: string) -> string"
      - "unset(key: string) -> boolean"
    clarifications:
      - question: Can a value be empty?
        answer: Values have at least one letter, so an empty result always means that the key isn't set.
    hints:
      - One map is enough. Send every read and every write through one function each, because later levels will change both.
  - title: Keys by value
    minutes: 15
    methods:
      - "countWith(value: string) -> int"
      - "commonValues(limit: int) -> list<string>"
      - "replaceValue(value: string, replacement: string) -> int"
    clarifications:
      - question: Do I need an index by value?
        answer: There are at most 200 calls, so you can look at every key.
    hints:
      - Count when you're asked. An index would be one more thing to keep right in the next levels.
  - title: Nested transactions
    minutes: 30
    methods:
      - "begin() -> int"
      - "commit() -> boolean"
      - "rollback() -> boolean"
      - "changedKeys() -> list<string>"
    clarifications:
      - question: Does a commit end all open transactions?
        answer: A commit ends only the innermost one. Rolling back the one around it still undoes its changes.
    hints:
      - An inner transaction commits, and then the outer one rolls back. What do you need to remember for that?
      - Keep a stack with one entry for each open transaction. Each entry can simply be a copy of all settings.
  - title: Sessions and conflicts
    minutes: 40
    methods:
      - "switchTo(session: string) -> int"
      - "conflicts() -> list<string>"
    clarifications:
      - question: Is it a conflict if the other session wrote the same value?
        answer: Any write counts, even if it leaves the value as it was.
      - question: Is it a conflict if I only read the key?
        answer: Only keys that both sides wrote can conflict.
    hints:
      - Other sessions must not see uncommitted values, so a transaction can't write to the shared map. What does it have to carry back when it commits?
      - Give each transaction its own copy and a set of written keys. Whenever a write becomes shared, tell every open transaction about that key.
