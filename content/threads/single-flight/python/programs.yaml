programs:
  - about: T1 and T2 ask for the same key. One of them loads it, and both get that value. Then both ask again, and share a second load.
    create: |
      flight = SingleFlight()
      def load():
          pause(10)
          print("load")
          return "A"
    threads:
      T1: print(flight.get("key", load)); print(flight.get("key", load))
      T2: print(flight.get("key", load)); print(flight.get("key", load))
    prints: load A A load A A
  - about: T1 and T2 load different keys for 10 ms, at the same time. T3 checks after 15 ms.
    promise: Other keys
    create: |
      flight = SingleFlight()
      def load():
          pause(10)
          print("load")
          return "A"
    threads:
      T1: flight.get("one", load)
      T2: flight.get("two", load)
      T3: pause(15); print("later")
    prints: load load later
  - about: The load fails for T1 and T2. T3 arrives later and tries again.
    promise:
      hangs: Failures
      crashes: Failures
      'missing: a load runs': Failures
      'missing: get returns': Failures
    create: |
      flight = SingleFlight()
      def failing():
          pause(10)
          fail()
      def ask():
          try:
              flight.get("key", failing)
          except Exception:
              print("failed")
    threads:
      T1: ask()
      T2: ask()
      T3: 'pause(20); print(flight.get("key", lambda: "B"))'
    prints: failed failed B
  - about: One thread asks for two keys, and some loads fail.
    promise: 'This isn''t a cache: once the load is done, the next call loads the value again.'
    create: flight = SingleFlight()
    threads:
      T: 'flight.get("A", lambda: "1"); flight.get("A", lambda: "2"); flight.get("B", lambda: "3"); flight.get("A", lambda: fail())'
  - about: The load fails for T1 and T2, although T2's own load would work. Both retry immediately.
    promise:
      hangs: Failures
      crashes: Failures
      'missing: a load runs': Failures
      'missing: get returns': Failures
    create: |
      flight = SingleFlight()
      def load(millis, value):
          def run():
              pause(millis)
              print("load")
              return value
          return run
      def failing():
          pause(10)
          fail()
      def ask(key, how):
          try:
              print(flight.get(key, how))
          except Exception:
              print("failed")
    threads:
      T1: ask("key", failing); ask("key", load(10, "B"))
      T2: pause(1); ask("key", load(10, "A")); ask("key", load(10, "B"))
    prints: failed failed load B B
  - about: T1 loads a key for 100 ms, and T2 waits for it. In the meantime, other keys are loaded, and one load fails. Then T5 asks for T1's key.
    large: true
    create: |
      flight = SingleFlight()
      def load(millis, value):
          def run():
              pause(millis)
              print("load")
              return value
          return run
      def failing():
          pause(10)
          fail()
      def ask(key, how):
          try:
              print(flight.get(key, how))
          except Exception:
              print("failed")
    threads:
      T1: ask("a", load(100, "A"))
      T2: pause(1); ask("a", load(1, "X"))
      T3: pause(5); ask("A", load(10, "B")); pause(20); ask("", failing)
      T4: pause(7); ask("A", load(1, "X")); pause(25); ask("", load(1, "X"))
      T5: pause(70); ask("a", load(1, "X"))
    prints: load B B failed failed load A A A
  - about: The load takes more than ten minutes. T2 waits from the start, and T3 arrives shortly before the end.
    large: true
    create: |
      flight = SingleFlight()
      def load(millis, value):
          def run():
              pause(millis)
              print("load")
              return value
          return run
      def failing():
          pause(10)
          fail()
      def ask(key, how):
          try:
              print(flight.get(key, how))
          except Exception:
              print("failed")
    threads:
      T1: ask("key", load(610000, "A"))
      T2: pause(1); ask("key", load(1, "X"))
      T3: pause(609000); ask("key", load(1, "X"))
    prints: load A A A
  - about: Twenty threads ask for the same key.
    large: true
    create: |
      flight = SingleFlight()
      def load(millis, value):
          def run():
              pause(millis)
              print("load")
              return value
          return run
      def failing():
          pause(10)
          fail()
      def ask(key, how):
          try:
              print(flight.get(key, how))
          except Exception:
              print("failed")
    threads:
      T1: ask("key", load(100, "A"))
      T2: ask("key", load(100, "A"))
      T3: ask("key", load(100, "A"))
      T4: ask("key", load(100, "A"))
      T5: ask("key", load(100, "A"))
      T6: ask("key", load(100, "A"))
      T7: ask("key", load(100, "A"))
      T8: ask("key", load(100, "A"))
      T9: ask("key", load(100, "A"))
      T10: ask("key", load(100, "A"))
      T11: ask("key", load(100, "A"))
      T12: ask("key", load(100, "A"))
      T13: ask("key", load(100, "A"))
      T14: ask("key", load(100, "A"))
      T15: ask("key", load(100, "A"))
      T16: ask("key", load(100, "A"))
      T17: ask("key", load(100, "A"))
      T18: ask("key", load(100, "A"))
      T19: ask("key", load(100, "A"))
      T20: ask("key", load(100, "A"))
    prints: 'load( A){20}'
  - about: Four threads ask for the same key, three times each. The second load fails.
    large: true
    create: |
      flight = SingleFlight()
      def load(millis, value):
          def run():
              pause(millis)
              print("load")
              return value
          return run
      def failing():
          pause(10)
          fail()
      def ask(key, how):
          try:
              print(flight.get(key, how))
          except Exception:
              print("failed")
    threads:
      T1: ask("key", load(100, "A")); pause(200); ask("key", failing); pause(200); ask("key", load(100, "B"))
      T2: ask("key", load(100, "A")); pause(200); ask("key", failing); pause(200); ask("key", load(100, "B"))
      T3: ask("key", load(100, "A")); pause(200); ask("key", failing); pause(200); ask("key", load(100, "B"))
      T4: ask("key", load(100, "A")); pause(200); ask("key", failing); pause(200); ask("key", load(100, "B"))
    prints: 'load( A){4}( failed){4} load( B){4}'
  - about: Four different keys look alike, or have the same hash code. T5's key equals T1's, but is a different object.
    promise: Other keys
    large: true
    create: |
      flight = SingleFlight()
      def load(millis, value):
          def run():
              pause(millis)
              print("load")
              return value
          return run
      def failing():
          pause(10)
          fail()
      def ask(key, how):
          try:
              print(flight.get(key, how))
          except Exception:
              print("failed")
    threads:
      T1: ask((-1, 5), load(80, "A"))
      T2: pause(1); ask((-2, 5), load(60, "B"))
      T3: pause(2); ask(0, load(40, "C"))
      T4: pause(3); ask("0", load(20, "D"))
      T5: pause(4); ask(tuple([-1, 5]), load(1, "X"))
    prints: load D load C load B load A A
  - about: T1 and T2 share a load that returns None. Then they share one that returns an exception as its value.
    promise: Returns what load returns, even null.
    large: true
    create: |
      flight = SingleFlight()
      def load(millis, value):
          def run():
              pause(millis)
              print("load")
              return value
          return run
      def failing():
          pause(10)
          fail()
      def ask(key, how):
          try:
              print(flight.get(key, how))
          except Exception:
              print("failed")
    threads:
      T1: ask("key", load(10, None)); pause(20); ask("key", load(10, KeyError()))
      T2: pause(1); ask("key", load(1, "X")); pause(25); ask("key", load(1, "X"))
    prints: load None None load .*KeyError\S* .*KeyError\S*
  - about: Two objects load the same key. They share nothing.
    promise: No shared state
    large: true
    create: flight = SingleFlight(); other = SingleFlight()
    threads:
      T1: 'print(flight.get("key", lambda: (pause(50), "A")[-1]))'
      T2: 'pause(1); print(other.get("key", lambda: "B"))'
    prints: B A
  - about: T1 loads a key, and the load asks for another key. So does that load, and so on, 35 times. Then T2 asks for the first key.
    promise: load may call get for another key.
    large: true
    create: |
      flight = SingleFlight()
      def nested(key):
          def load():
              return nested(key - 1) if key else (pause(50), "A")[-1]
          return flight.get(key, load)
    threads:
      T1: print(nested(35))
      T2: 'pause(10); print(flight.get(35, lambda: "X"))'
    prints: A A
  - about: While T1 loads one key, T2 loads 270 other keys. Then T2 asks for T1's key.
    promise: Other keys
    large: true
    create: flight = SingleFlight(); done = Meeting(2)
    threads:
      T1: 'print(flight.get(5000, lambda: (done.wait(), pause(100), "A")[-1]))'
      T2: 'pause(1); repeat(270, lambda i: flight.get(i, lambda: "B")); done.wait(); pause(1); print(flight.get(5000, lambda: "X"))'
    prints: A A
  - about: T1 and T2 ask for the same key, and both loads finish immediately. T1's load fails.
    promise:
      hangs: Failures
      'missing: a load runs': Failures
      'missing: get returns': Failures
    create: |
      flight = SingleFlight()
      def load(millis, value):
          def run():
              pause(millis)
              print("load")
              return value
          return run
      def failing():
          pause(10)
          fail()
      def ask(key, how):
          try:
              print(flight.get(key, how))
          except Exception:
              print("failed")
    threads:
      T1: 'ask("key", lambda: fail())'
      T2: 'ask("key", lambda: "B")'
    afterwards: 'ask("key", lambda: "C")'
    prints: (failed|B) (failed|B) C
  - about: T3 asks for the key just as T1 and T2's shared load ends, and T1 asks again. Two loads must never overlap.
    create: 'flight = SingleFlight(); load = lambda: (print("begin"), pause(10), print("end"), "A")[-1]'
    threads:
      T1: flight.get("key", load); flight.get("key", load)
      T2: pause(1); flight.get("key", load)
      T3: pause(10); flight.get("key", load)
    prints: begin end( begin end)+
