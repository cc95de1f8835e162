name: Single Flight
aliases: [request coalescing, cache stampede, thundering herd]
difficulty: hard
topics: [atomicity, caching]
minutes: 30
class: SingleFlight
promises:
  race: Data races
  Goroutine leak: Progress
  hangs: Progress
  'missing: get fails': If the load fails, everyone who waits for it gets an exception.
  'wrong: get fails': Failures
  'missing: a load runs': 'This isn''t a cache: once the load is done, the next call loads the value again.'
  'wrong: get returns + missing: get returns + never comes': Returns what load returns, even null. If another thread is loading the key already, waits for its value instead.
  otherwise: One load
words:
  load: a load runs
  begin: a load starts
  end: a load ends
  failed: get fails
  later: the clock is checked
  '.*': get returns "$0"
hints:
  - Two threads ask for A, and one asks for B. Who loads, and who waits?
  - Finding a running load and registering a new one must be one step.
  - Map each key to a future, or in Go to a struct with a channel. Load outside the lock, and remove the entry before publishing the result or failure.
programs:
  - about: T1 and T2 ask for the same key. One of them loads it, and both get that value. Then both ask again, and share a second load.
    except: [python, go]
    create: 'var flight = new SingleFlight<String, String>(); Supplier<String> load = () -> { pause(10); print("load"); return "A"; }'
    threads:
      T1: print(flight.get("key", load)); print(flight.get("key", load))
      T2: print(flight.get("key", load)); print(flight.get("key", load))
    prints: load A A load A A
  - about: T1 and T2 load different keys for 10 ms, at the same time. T3 checks after 15 ms.
    promise: Other keys
    except: [python, go]
    create: 'var flight = new SingleFlight<String, String>(); Supplier<String> load = () -> { pause(10); print("load"); return "A"; }'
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
    except: [python, go]
    create: 'var flight = new SingleFlight<String, String>(); Runnable failing = () -> { try { flight.get("key", () -> { pause(10); throw new IllegalStateException(); }); } catch (Exception e) { print("failed"); } }'
    threads:
      T1: failing.run()
      T2: failing.run()
      T3: pause(20); print(flight.get("key", () -> "B"))
    prints: failed failed B
  - about: One thread asks for two keys, and some loads fail.
    promise: 'This isn''t a cache: once the load is done, the next call loads the value again.'
    except: [python, go]
    create: 'var flight = new SingleFlight<String, String>(); Supplier<String> wrong = () -> { throw new IllegalStateException(); }; Supplier<String> overflowing = () -> { throw new StackOverflowError(); }'
    threads:
      T: flight.get("A", () -> "1"); flight.get("A", () -> "2"); flight.get("B", () -> "3"); flight.get("A", wrong); flight.get("A", overflowing)
  - about: The load throws an Error for T1 and T2. T3 arrives later and tries again.
    promise:
      hangs: Failures
      crashes: Failures
      'missing: a load runs': Failures
      'missing: get returns': Failures
    except: [python, go]
    create: 'var flight = new SingleFlight<String, String>(); Runnable failing = () -> { try { flight.get("key", () -> { pause(10); throw new StackOverflowError(); }); } catch (Throwable e) { print("failed"); } }'
    threads:
      T1: failing.run()
      T2: failing.run()
      T3: pause(20); print(flight.get("key", () -> "B"))
    prints: failed failed B
  - about: The load fails for T1 and T2, although T2's own load would work. Both retry immediately.
    promise:
      hangs: Failures
      crashes: Failures
      'missing: a load runs': Failures
      'missing: get returns': Failures
    except: [python, go]
    create: 'var flight = new SingleFlight<Object, Object>(); var other = new SingleFlight<Object, Object>(); BiFunction<Integer, Object, Supplier<Object>> load = (millis, value) -> () -> { pause(millis); print("load"); return value; }; Supplier<Object> failing = () -> { pause(10); throw new IllegalStateException(); }; BiConsumer<Object, Supplier<Object>> ask = (key, how) -> { try { print("" + flight.get(key, how)); } catch (Exception e) { print("failed"); } }'
    threads:
      T1: ask.accept("key", failing); ask.accept("key", load.apply(10, "B"))
      T2: pause(1); ask.accept("key", load.apply(10, "A")); ask.accept("key", load.apply(10, "B"))
    prints: failed failed load B B
  - about: T1 loads a key for 100 ms, and T2 waits for it. In the meantime, other keys are loaded, and one load fails. Then T5 asks for T1's key.
    except: [python, go]
    large: true
    create: 'var flight = new SingleFlight<Object, Object>(); var other = new SingleFlight<Object, Object>(); BiFunction<Integer, Object, Supplier<Object>> load = (millis, value) -> () -> { pause(millis); print("load"); return value; }; Supplier<Object> failing = () -> { pause(10); throw new IllegalStateException(); }; BiConsumer<Object, Supplier<Object>> ask = (key, how) -> { try { print("" + flight.get(key, how)); } catch (Exception e) { print("failed"); } }'
    threads:
      T1: ask.accept("a", load.apply(100, "A"))
      T2: pause(1); ask.accept("a", load.apply(1, "X"))
      T3: pause(5); ask.accept("A", load.apply(10, "B")); pause(20); ask.accept("", failing)
      T4: pause(7); ask.accept("A", load.apply(1, "X")); pause(25); ask.accept("", load.apply(1, "X"))
      T5: pause(70); ask.accept("a", load.apply(1, "X"))
    prints: load B B failed failed load A A A
  - about: The load takes more than ten minutes. T2 waits from the start, and T3 arrives shortly before the end.
    except: [python, go]
    large: true
    create: 'var flight = new SingleFlight<Object, Object>(); var other = new SingleFlight<Object, Object>(); BiFunction<Integer, Object, Supplier<Object>> load = (millis, value) -> () -> { pause(millis); print("load"); return value; }; Supplier<Object> failing = () -> { pause(10); throw new IllegalStateException(); }; BiConsumer<Object, Supplier<Object>> ask = (key, how) -> { try { print("" + flight.get(key, how)); } catch (Exception e) { print("failed"); } }'
    threads:
      T1: ask.accept("key", load.apply(610000, "A"))
      T2: pause(1); ask.accept("key", load.apply(1, "X"))
      T3: pause(609000); ask.accept("key", load.apply(1, "X"))
    prints: load A A A
  - about: Twenty threads ask for the same key.
    except: [python, go]
    large: true
    create: 'var flight = new SingleFlight<Object, Object>(); var other = new SingleFlight<Object, Object>(); BiFunction<Integer, Object, Supplier<Object>> load = (millis, value) -> () -> { pause(millis); print("load"); return value; }; Supplier<Object> failing = () -> { pause(10); throw new IllegalStateException(); }; BiConsumer<Object, Supplier<Object>> ask = (key, how) -> { try { print("" + flight.get(key, how)); } catch (Exception e) { print("failed"); } }'
    threads:
      T1: ask.accept("key", load.apply(100, "A"))
      T2: ask.accept("key", load.apply(100, "A"))
      T3: ask.accept("key", load.apply(100, "A"))
      T4: ask.accept("key", load.apply(100, "A"))
      T5: ask.accept("key", load.apply(100, "A"))
      T6: ask.accept("key", load.apply(100, "A"))
      T7: ask.accept("key", load.apply(100, "A"))
      T8: ask.accept("key", load.apply(100, "A"))
      T9: ask.accept("key", load.apply(100, "A"))
      T10: ask.accept("key", load.apply(100, "A"))
      T11: ask.accept("key", load.apply(100, "A"))
      T12: ask.accept("key", load.apply(100, "A"))
      T13: ask.accept("key", load.apply(100, "A"))
      T14: ask.accept("key", load.apply(100, "A"))
      T15: ask.accept("key", load.apply(100, "A"))
      T16: ask.accept("key", load.apply(100, "A"))
      T17: ask.accept("key", load.apply(100, "A"))
      T18: ask.accept("key", load.apply(100, "A"))
      T19: ask.accept("key", load.apply(100, "A"))
      T20: ask.accept("key", load.apply(100, "A"))
    prints: 'load( A){20}'
  - about: Four threads ask for the same key, three times each. The second load fails.
    except: [python, go]
    large: true
    create: 'var flight = new SingleFlight<Object, Object>(); var other = new SingleFlight<Object, Object>(); BiFunction<Integer, Object, Supplier<Object>> load = (millis, value) -> () -> { pause(millis); print("load"); return value; }; Supplier<Object> failing = () -> { pause(10); throw new IllegalStateException(); }; BiConsumer<Object, Supplier<Object>> ask = (key, how) -> { try { print("" + flight.get(key, how)); } catch (Exception e) { print("failed"); } }'
    threads:
      T1: ask.accept("key", load.apply(100, "A")); pause(200); ask.accept("key", failing); pause(200); ask.accept("key", load.apply(100, "B"))
      T2: ask.accept("key", load.apply(100, "A")); pause(200); ask.accept("key", failing); pause(200); ask.accept("key", load.apply(100, "B"))
      T3: ask.accept("key", load.apply(100, "A")); pause(200); ask.accept("key", failing); pause(200); ask.accept("key", load.apply(100, "B"))
      T4: ask.accept("key", load.apply(100, "A")); pause(200); ask.accept("key", failing); pause(200); ask.accept("key", load.apply(100, "B"))
    prints: 'load( A){4}( failed){4} load( B){4}'
  - about: Four different keys look alike, or have the same hash code. T5's key equals T1's, but is a different object.
    promise: Other keys
    except: [python, go]
    large: true
    create: 'var flight = new SingleFlight<Object, Object>(); var other = new SingleFlight<Object, Object>(); BiFunction<Integer, Object, Supplier<Object>> load = (millis, value) -> () -> { pause(millis); print("load"); return value; }; Supplier<Object> failing = () -> { pause(10); throw new IllegalStateException(); }; BiConsumer<Object, Supplier<Object>> ask = (key, how) -> { try { print("" + flight.get(key, how)); } catch (Exception e) { print("failed"); } }'
    threads:
      T1: ask.accept("Aa", load.apply(80, "A"))
      T2: pause(1); ask.accept("BB", load.apply(60, "B"))
      T3: pause(2); ask.accept(2112, load.apply(40, "C"))
      T4: pause(3); ask.accept("2112", load.apply(20, "D"))
      T5: pause(4); ask.accept(new String("Aa"), load.apply(1, "X"))
    prints: load D load C load B load A A
  - about: T1 and T2 share a load that returns null. Then they share one that returns an exception as its value.
    promise: Returns what load returns, even null.
    except: [python, go]
    large: true
    create: 'var flight = new SingleFlight<Object, Object>(); var other = new SingleFlight<Object, Object>(); BiFunction<Integer, Object, Supplier<Object>> load = (millis, value) -> () -> { pause(millis); print("load"); return value; }; Supplier<Object> failing = () -> { pause(10); throw new IllegalStateException(); }; BiConsumer<Object, Supplier<Object>> ask = (key, how) -> { try { print("" + flight.get(key, how)); } catch (Exception e) { print("failed"); } }'
    threads:
      T1: ask.accept("key", load.apply(10, null)); pause(20); ask.accept("key", load.apply(10, new Exception()))
      T2: pause(1); ask.accept("key", load.apply(1, "X")); pause(25); ask.accept("key", load.apply(1, "X"))
    prints: load null null load java.lang.Exception java.lang.Exception
  - about: T2 is interrupted while it waits. It may throw, but the load continues for the others.
    promise: Interrupts in Java
    except: [python, go]
    large: true
    create: 'var flight = new SingleFlight<Object, Object>(); var other = new SingleFlight<Object, Object>(); BiFunction<Integer, Object, Supplier<Object>> load = (millis, value) -> () -> { pause(millis); print("load"); return value; }; Supplier<Object> failing = () -> { pause(10); throw new IllegalStateException(); }; BiConsumer<Object, Supplier<Object>> ask = (key, how) -> { try { print("" + flight.get(key, how)); } catch (Exception e) { print("failed"); } }'
    threads:
      T1: ask.accept("key", load.apply(50, "A"))
      T2: pause(1); ask.accept("key", load.apply(1, "X"))
      T3: pause(2); ask.accept("key", load.apply(1, "X"))
      T4: pause(5); interrupt("T2"); pause(5); ask.accept("key", load.apply(1, "X"))
    prints: (failed load|load (A|failed)) A A A|load A (failed A A|A failed A|A A failed)
  - about: Two objects load the same key. They share nothing.
    promise: No shared state
    except: [python, go]
    large: true
    create: 'var flight = new SingleFlight<Object, Object>(); var other = new SingleFlight<Object, Object>(); BiFunction<Integer, Object, Supplier<Object>> load = (millis, value) -> () -> { pause(millis); print("load"); return value; }; Supplier<Object> failing = () -> { pause(10); throw new IllegalStateException(); }; BiConsumer<Object, Supplier<Object>> ask = (key, how) -> { try { print("" + flight.get(key, how)); } catch (Exception e) { print("failed"); } }'
    threads:
      T1: ask.accept("key", load.apply(50, "A"))
      T2: pause(1); print("" + other.get("key", load.apply(10, "B")))
    prints: load B load A
  - about: T1 loads a key, and the load asks for another key. So does that load, and so on, 35 times. Then T2 asks for the first key.
    promise: load may call get for another key.
    except: [python, go]
    large: true
    create: 'var flight = new SingleFlight<Integer, String>(); var loads = new ArrayList<Supplier<String>>(); loads.add(() -> { pause(50); return "A"; }); repeat(35, i -> loads.add(() -> { try { return flight.get(i, loads.get(i)); } catch (Exception e) { return "failed"; } }))'
    threads:
      T1: print(flight.get(35, loads.get(35)))
      T2: pause(10); print(flight.get(35, () -> "X"))
    prints: A A
  - about: While T1 loads one key, T2 loads 1,100 other keys. Then T2 asks for T1's key.
    promise: Other keys
    except: [python, go]
    large: true
    create: var flight = new SingleFlight<Integer, String>(); var done = new Phaser(2)
    threads:
      T1: 'print(flight.get(5000, () -> { done.arriveAndAwaitAdvance(); pause(100); return "A"; }))'
      T2: pause(1); repeat(1100, i -> flight.get(i, () -> "B")); done.arriveAndAwaitAdvance(); pause(1); print(flight.get(5000, () -> "X"))
    prints: A A
  - about: T1 and T2 ask for the same key, and both loads finish immediately. T1's load fails.
    promise:
      hangs: Failures
      'missing: a load runs': Failures
      'missing: get returns': Failures
    except: [python, go]
    create: 'var flight = new SingleFlight<Object, Object>(); var other = new SingleFlight<Object, Object>(); BiFunction<Integer, Object, Supplier<Object>> load = (millis, value) -> () -> { pause(millis); print("load"); return value; }; Supplier<Object> failing = () -> { pause(10); throw new IllegalStateException(); }; BiConsumer<Object, Supplier<Object>> ask = (key, how) -> { try { print("" + flight.get(key, how)); } catch (Exception e) { print("failed"); } }'
    threads:
      T1: 'ask.accept("key", () -> { throw new IllegalStateException(); })'
      T2: ask.accept("key", () -> "B")
    afterwards: ask.accept("key", () -> "C")
    prints: (failed|B) (failed|B) C
  - about: Two threads ask for a key each, and the loads finish immediately.
    except: [go]
    create: var flight = new SingleFlight<String, String>()
    pick: 2
    threads:
      A: flight.get("a", () -> "A")
      B: flight.get("b", () -> "B")
    afterwards: flight.get("a", () -> "C"); flight.get("b", () -> "D")
  - about: T3 asks for the key just as T1 and T2's shared load ends, and T1 asks again. Two loads must never overlap.
    except: [python, go]
    create: 'var flight = new SingleFlight<String, String>(); Supplier<String> load = () -> { print("begin"); pause(10); print("end"); return "A"; }'
    threads:
      T1: flight.get("key", load); flight.get("key", load)
      T2: pause(1); flight.get("key", load)
      T3: pause(10); flight.get("key", load)
    prints: begin end( begin end)+
