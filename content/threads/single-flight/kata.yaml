name: Single Flight
aliases: [request coalescing, cache stampede, thundering herd]
difficulty: hard
topics: [atomicity, caching]
minutes: 30
class: SingleFlight
programs:
  - about: T1 and T2 ask for the same key, and one of them loads it. Then both ask again, so one of them loads it again.
    except: [python, go]
    create: 'var flight = new SingleFlight<String, String>(); Supplier<String> load = () -> { pause(10); print("load"); return "A"; }'
    threads:
      T1: print(flight.get("key", load)); print(flight.get("key", load))
      T2: print(flight.get("key", load)); print(flight.get("key", load))
    prints: load A A load A A
  - about: T1 and T2 load different keys for 10 ms, at the same time. T3 looks after 15 ms.
    except: [python, go]
    create: 'var flight = new SingleFlight<String, String>(); Supplier<String> load = () -> { pause(10); print("load"); return "A"; }'
    threads:
      T1: flight.get("one", load)
      T2: flight.get("two", load)
      T3: pause(15); print("later")
    prints: load load later
  - about: The load fails for T1 and T2. T3 comes later and tries again.
    except: [python, go]
    create: 'var flight = new SingleFlight<String, String>(); Runnable failing = () -> { try { flight.get("key", () -> { pause(10); throw new IllegalStateException(); }); } catch (Exception e) { print("failed"); } }'
    threads:
      T1: failing.run()
      T2: failing.run()
      T3: pause(20); print(flight.get("key", () -> "B"))
    prints: failed failed B
  - about: One thread asks for two keys, and some loads fail.
    except: [python, go]
    create: 'var flight = new SingleFlight<String, String>(); Supplier<String> wrong = () -> { throw new IllegalStateException(); }; Supplier<String> overflowing = () -> { throw new StackOverflowError(); }'
    threads:
      T: flight.get("A", () -> "1"); flight.get("A", () -> "2"); flight.get("B", () -> "3"); flight.get("A", wrong); flight.get("A", overflowing)
  - about: The load ends with an Error for T1 and T2. T3 comes later and tries again.
    except: [python, go]
    create: 'var flight = new SingleFlight<String, String>(); Runnable failing = () -> { try { flight.get("key", () -> { pause(10); throw new StackOverflowError(); }); } catch (Throwable e) { print("failed"); } }'
    threads:
      T1: failing.run()
      T2: failing.run()
      T3: pause(20); print(flight.get("key", () -> "B"))
    prints: failed failed B
