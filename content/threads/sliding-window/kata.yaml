name: Sliding Window Limiter
aliases: [rate limiter, sliding window log]
difficulty: medium
topics: [atomicity, rate-limiting]
minutes: 20
class: CallLimit
promises:
  race: Data races
  hangs: Progress
  Wrong result + returns false: No waste
  Lost update + returns false: No waste
  'wrong: tryCall returns false': No waste
  otherwise: Limit
words:
  '.*': tryCall returns $0
hints:
  - One slot is left, and two threads check at once. What happens?
  - Which past calls do you need to remember?
  - Keep a queue of timestamps. Read the clock, expire, check and add under one lock.
programs:
  - about: One call is allowed, and two threads try at the same time.
    create: var time = new AtomicLong(); var limit = new CallLimit(1, 1000, () -> time.get())
    threads:
      T1: limit.tryCall()
      T2: limit.tryCall()
  - about: Two calls are allowed per second. One was at 0 ms and one at 500 ms. Now it's 1000 ms.
    create: var time = new AtomicLong(); var limit = new CallLimit(2, 1000, () -> time.get()); limit.tryCall(); time.set(500); limit.tryCall(); time.set(1000)
    threads:
      T1: limit.tryCall()
      T2: limit.tryCall()
    afterwards: time.set(1500); limit.tryCall(); limit.tryCall()
  - about: Two calls are allowed. T1 tries twice, and T2 once.
    create: var time = new AtomicLong(); var limit = new CallLimit(2, 1000, () -> time.get())
    threads:
      T1: limit.tryCall(); limit.tryCall()
      T2: limit.tryCall()
  - about: One thread calls tryCall repeatedly as time passes.
    create: var time = new AtomicLong(); var limit = new CallLimit(3, 1000, () -> time.get())
    threads:
      T: limit.tryCall(); limit.tryCall(); limit.tryCall(); time.addAndGet(1); time.addAndGet(300); time.addAndGet(500); time.addAndGet(999)
  - about: Three calls are allowed. T1 tries once, and T2 twice.
    create: var time = new AtomicLong(); var limit = new CallLimit(3, 1000, () -> time.get())
    threads:
      T1: limit.tryCall()
      T2: limit.tryCall(); limit.tryCall()
  - about: Two calls were made at 0 ms, and now it's 500 ms. Two threads call tryCall, and time may pass.
    create: var time = new AtomicLong(); var limit = new CallLimit(2, 1000, () -> time.get()); limit.tryCall(); limit.tryCall(); time.set(500)
    pick: 2
    threads:
      Once: limit.tryCall()
      Later: time.set(1000); limit.tryCall()
    afterwards: time.set(1500); limit.tryCall(); limit.tryCall(); time.set(2000); limit.tryCall(); limit.tryCall()
  - about: Nobody has called yet. Two threads call tryCall, and time may pass.
    create: var time = new AtomicLong(); var limit = new CallLimit(2, 1000, () -> time.get())
    pick: 2
    threads:
      Once: limit.tryCall()
      Later: time.addAndGet(500); limit.tryCall()
    afterwards: time.set(1000); limit.tryCall(); limit.tryCall(); time.set(1500); limit.tryCall(); limit.tryCall()
  - about: Three calls were allowed, and two of them have just left the window. Two threads call tryCall, and time may pass.
    create: var time = new AtomicLong(); var limit = new CallLimit(3, 1000, () -> time.get()); limit.tryCall(); limit.tryCall(); time.set(500); limit.tryCall(); time.set(1000)
    pick: 2
    threads:
      Once: limit.tryCall()
      Later: time.addAndGet(500); limit.tryCall()
    afterwards: limit.tryCall(); limit.tryCall(); time.set(2000); limit.tryCall(); limit.tryCall(); limit.tryCall()
  - about: The only allowed call is about to leave the window. Two threads call tryCall, and time may pass.
    create: var time = new AtomicLong(); var limit = new CallLimit(1, 1000, () -> time.get()); limit.tryCall(); time.set(999)
    pick: 2
    threads:
      Once: limit.tryCall()
      Later: time.addAndGet(1000); limit.tryCall()
    afterwards: limit.tryCall(); time.addAndGet(999); limit.tryCall()
  - about: All calls have left the window. Three threads use the limiter at the same time.
    create: var time = new AtomicLong(); var limit = new CallLimit(2, 1000, () -> time.get()); limit.tryCall(); limit.tryCall(); time.set(5000)
    pick: 3
    threads:
      Try: limit.tryCall()
      Wait: time.addAndGet(1000)
    afterwards: limit.tryCall(); limit.tryCall(); limit.tryCall()
  - about: One call is allowed every 7 ms.
    create: var time = new AtomicLong(); var limit = new CallLimit(1, 7, () -> time.get())
    threads:
      T: limit.tryCall(); limit.tryCall(); time.addAndGet(1); time.addAndGet(6); time.addAndGet(7); time.addAndGet(17)
  - about: One thread tries just before a call leaves the window, and again at the moment it does.
    large: true
    create: var time = new AtomicLong(); var limit = new CallLimit(2, 60013, () -> time.get())
    threads:
      T: time.set(157); limit.tryCall(); time.set(158); limit.tryCall(); limit.tryCall(); time.set(60169); limit.tryCall(); time.set(60170); limit.tryCall(); limit.tryCall(); time.set(60171); limit.tryCall(); limit.tryCall(); time.set(120182); limit.tryCall(); time.set(120183); limit.tryCall(); limit.tryCall(); time.set(900000); limit.tryCall(); limit.tryCall(); limit.tryCall()
  - about: One thread tries 200 times, at uneven intervals.
    except: [go]
    large: true
    create: var time = new AtomicLong(); var limit = new CallLimit(5, 103, () -> time.get())
    threads:
      T: 'repeat(200, i -> { time.addAndGet(i * i % 31); print("" + limit.tryCall()); })'
  - about: The limit is 37. One thread makes occasional calls, and then frequent ones.
    except: [go]
    large: true
    create: var time = new AtomicLong(); var limit = new CallLimit(37, 1000, () -> time.get())
    threads:
      T: 'repeat(25, i -> { time.addAndGet(100); print("" + limit.tryCall()); }); repeat(150, i -> { time.addAndGet(13); print("" + limit.tryCall()); })'
  - about: There are two limiters.
    promise: No shared state
    large: true
    create: var time = new AtomicLong(); var limit = new CallLimit(1, 1000, () -> time.get()); var other = new CallLimit(2, 300, () -> time.get())
    threads:
      T: limit.tryCall(); limit.tryCall(); other.tryCall(); other.tryCall(); time.set(600); other.tryCall(); limit.tryCall(); time.set(1000); limit.tryCall(); other.tryCall()
  - about: Only the supplied clock counts. It doesn't advance while T pauses.
    promise: Read the time from the clock you're given.
    large: true
    create: var time = new AtomicLong(); var limit = new CallLimit(1, 1000, () -> time.get())
    threads:
      T: limit.tryCall(); pause(10000); limit.tryCall()
  - about: The clock shows a real date, and weeks pass between calls.
    except: [python, go]
    large: true
    create: var time = new AtomicLong(); time.set(1700000000123L); var limit = new CallLimit(1, 1000, () -> time.get())
    threads:
      T: limit.tryCall(); limit.tryCall(); time.addAndGet(999); limit.tryCall(); time.addAndGet(1); limit.tryCall(); time.addAndGet(3000000000L); limit.tryCall(); limit.tryCall(); time.addAndGet(4294967296L); limit.tryCall(); limit.tryCall()
  - about: The window is 30 days long.
    except: [python, go]
    large: true
    create: var time = new AtomicLong(); var limit = new CallLimit(1, 2592000000L, () -> time.get())
    threads:
      T: limit.tryCall(); limit.tryCall(); time.set(2591999999L); limit.tryCall(); time.addAndGet(1); limit.tryCall(); limit.tryCall()
  - about: The limit is 1,030, and one thread uses it up.
    except: [python, go]
    large: true
    create: var time = new AtomicLong(); var limit = new CallLimit(1030, 1000, () -> time.get())
    threads:
      T: repeat(1029, i -> limit.tryCall()); print("" + limit.tryCall()); print("" + limit.tryCall())
    prints: true false
  - about: The clock is slow. Twenty threads try, and 18 calls are allowed.
    except: [python, go]
    large: true
    create: 'var time = new AtomicLong(); var limit = new CallLimit(18, 1000, () -> { pause(2); return time.get(); })'
    threads:
      T1: print("" + limit.tryCall())
      T2: print("" + limit.tryCall())
      T3: print("" + limit.tryCall())
      T4: print("" + limit.tryCall())
      T5: print("" + limit.tryCall())
      T6: print("" + limit.tryCall())
      T7: print("" + limit.tryCall())
      T8: print("" + limit.tryCall())
      T9: print("" + limit.tryCall())
      T10: print("" + limit.tryCall())
      T11: print("" + limit.tryCall())
      T12: print("" + limit.tryCall())
      T13: print("" + limit.tryCall())
      T14: print("" + limit.tryCall())
      T15: print("" + limit.tryCall())
      T16: print("" + limit.tryCall())
      T17: print("" + limit.tryCall())
      T18: print("" + limit.tryCall())
      T19: print("" + limit.tryCall())
      T20: print("" + limit.tryCall())
    prints: '(?i)((true )*false ?){2}(true ?)*'
