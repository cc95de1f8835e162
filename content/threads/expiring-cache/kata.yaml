name: Cache with Expiry
aliases: [time to live, TTL cache]
difficulty: medium
topics: [atomicity, caching]
minutes: 20
class: ExpiringCache
promises:
  race: Data races
  hangs: Progress
  takes up memory: get removes it, so that it doesn't take up memory.
  instead of null: Expiry
  instead of None: Expiry
  instead of 0, false: Expiry
  'missing: get finds nothing': Expiry
  returns null: Fresh values
  returns None: Fresh values
  returns 0, false: Fresh values
  'wrong: get finds nothing': Fresh values
  otherwise: Expiry | Fresh values | Adds the value, or replaces the old one.
words:
  forgotten: the cache lets go of the value
  'null|None|0 false': get finds nothing
  '(.*?)( true)?': get returns $1
hints:
  - One thread finds A expired, and another puts a new A. What does the first one remove?
  - Checking and removing have to apply to the same entry.
  - Store the value and its expiration together, and guard both methods with one lock.
programs:
  - about: A has expired. T1 gets it while T2 puts a new value.
    create: var time = new AtomicLong(); var cache = new ExpiringCache<String, Integer>(1000, () -> time.get()); cache.put("A", 1); time.set(1000)
    threads:
      T1: cache.get("A")
      T2: cache.put("A", 2); cache.get("A")
  - about: A has expired, and two threads get it.
    create: var time = new AtomicLong(); var cache = new ExpiringCache<String, Integer>(1000, () -> time.get()); cache.put("A", 1); time.set(1000)
    threads:
      T1: cache.get("A")
      T2: cache.get("A")
  - about: Two threads put different keys.
    create: var time = new AtomicLong(); var cache = new ExpiringCache<String, Integer>(1000, () -> time.get())
    threads:
      T1: cache.put("A", 1)
      T2: cache.put("B", 2)
    afterwards: cache.get("A"); cache.get("B")
  - about: One thread uses the cache as time passes.
    create: var time = new AtomicLong(); var cache = new ExpiringCache<String, Integer>(1000, () -> time.get())
    threads:
      T: cache.get("A"); cache.get("B"); cache.put("A", 1); cache.put("A", 2); cache.put("B", 3); time.addAndGet(1); time.addAndGet(499); time.addAndGet(500)
  - about: A has expired, and T gets it. Then the cache must no longer hold the value.
    create: var time = new AtomicLong(); var cache = new ExpiringCache<String, Integer>(1000, () -> time.get()); cache.put("A", 1234567); time.set(1000)
    threads:
      T: cache.get("A"); pause(5000); mustForget(cache, 1234567); print("forgotten")
    prints: forgotten
  - about: A has expired. T1 and T3 get it while T2 puts the same value again.
    create: var time = new AtomicLong(); var cache = new ExpiringCache<String, Integer>(1000, () -> time.get()); cache.put("A", 1); time.set(1000)
    threads:
      T1: cache.get("A")
      T2: cache.put("A", 1)
      T3: cache.get("A")
    afterwards: cache.get("A")
  - about: A has expired. Two threads use the cache at the same time.
    create: var time = new AtomicLong(); var cache = new ExpiringCache<String, Integer>(1000, () -> time.get()); cache.put("A", 1); time.set(1000)
    pick: 2
    threads:
      Get: cache.get("A"); cache.get("A")
      New: cache.put("A", 2); cache.get("A")
      Other: cache.put("B", 3)
    afterwards: time.set(1999); cache.get("A"); cache.get("B"); time.set(2000); cache.get("A")
  - about: A is half a second old. Two threads use the cache at the same time.
    create: var time = new AtomicLong(); var cache = new ExpiringCache<String, Integer>(1000, () -> time.get()); cache.put("A", 1); time.set(500)
    pick: 2
    threads:
      Get: cache.get("A")
      Put: cache.put("A", 2)
      Other: cache.put("B", 3); cache.get("B")
    afterwards: time.set(1000); cache.get("A"); cache.get("B")
  - about: A has expired. Three threads use it at the same time.
    create: var time = new AtomicLong(); var cache = new ExpiringCache<String, Integer>(1000, () -> time.get()); cache.put("A", 1); time.set(1000)
    pick: 3
    threads:
      Get: cache.get("A")
      Put: cache.put("A", 2)
    afterwards: cache.get("A")
  - about: A has expired, but B is fresh. Two threads use the cache at the same time.
    create: var time = new AtomicLong(); var cache = new ExpiringCache<String, Integer>(1000, () -> time.get()); cache.put("A", 1); time.set(500); cache.put("B", 2); time.set(1000)
    pick: 2
    threads:
      Expired: cache.get("A")
      Fresh: cache.get("B")
      Put: cache.put("B", 3)
    afterwards: cache.get("A"); cache.get("B")
  - about: A is about to expire. Threads get it, or put a new value once it has expired.
    create: var time = new AtomicLong(); var cache = new ExpiringCache<String, Integer>(1000, () -> time.get()); cache.put("A", 1); time.set(999)
    pick: 2
    threads:
      Get: cache.get("A")
      Put: time.set(1000); cache.put("A", 2)
      Later: time.set(1000); cache.get("A")
    afterwards: cache.get("A")
  - about: Values live for 7 ms. One thread uses the value 0, the empty key, and keys with the same hash code in Java.
    create: var time = new AtomicLong(); var cache = new ExpiringCache<String, Integer>(7, () -> time.get())
    threads:
      T: cache.get(""); cache.get("Aa"); cache.get("BB"); cache.put("", 0); cache.put("Aa", 0); cache.put("BB", 1); time.addAndGet(1); time.addAndGet(6)
  - about: One thread gets a value just before it expires, and again at the moment it does. Only put resets the expiration time.
    large: true
    create: var time = new AtomicLong(); var cache = new ExpiringCache<String, Integer>(60013, () -> time.get())
    threads:
      T: time.set(157); cache.put("A", 1); cache.put("B", 2); time.set(60169); cache.get("A"); cache.put("B", 2); time.set(60170); cache.get("A"); cache.get("B"); cache.put("A", 3); time.set(120181); cache.get("B"); time.set(120182); cache.get("B"); cache.get("A")
  - about: One thread puts and gets 200 times, at uneven intervals.
    except: [go]
    large: true
    create: var time = new AtomicLong(); var cache = new ExpiringCache<Integer, Integer>(53, () -> time.get())
    threads:
      T: 'repeat(200, i -> { cache.put(1000 + i * i % 11, i % 3); time.addAndGet(i * i % 23); print("" + cache.get(1000 + i % 6)); })'
  - about: There are two caches.
    promise: No shared state
    large: true
    create: var time = new AtomicLong(); var cache = new ExpiringCache<String, Integer>(1000, () -> time.get()); var other = new ExpiringCache<String, Integer>(300, () -> time.get())
    threads:
      T: cache.put("A", 1); other.get("A"); other.put("A", 2); cache.get("A"); time.set(300); other.get("A"); cache.get("A")
  - about: Only the supplied clock counts. It doesn't advance while T pauses.
    promise: Read the time from the clock you're given.
    large: true
    create: var time = new AtomicLong(); var cache = new ExpiringCache<String, Integer>(1000, () -> time.get())
    threads:
      T: cache.put("A", 1); pause(5000); cache.get("A")
  - about: The clock shows a real date, and weeks pass between calls.
    except: [python, go]
    large: true
    create: var time = new AtomicLong(); time.set(1700000000123L); var cache = new ExpiringCache<String, Integer>(1000, () -> time.get())
    threads:
      T: cache.put("A", 1); cache.put("B", 2); cache.put("C", 3); time.addAndGet(999); cache.get("A"); time.addAndGet(1); cache.get("A"); time.addAndGet(3000000000L); cache.get("B"); time.addAndGet(1294966296); cache.get("C")
  - about: Values live for 30 days.
    except: [python, go]
    large: true
    create: var time = new AtomicLong(); var cache = new ExpiringCache<String, Integer>(2592000000L, () -> time.get())
    threads:
      T: cache.put("A", 1); time.set(2591999999L); cache.get("A"); time.addAndGet(1); cache.get("A")
  - about: One thread puts 1,100 keys, and gets the first and the last one.
    except: [python, go]
    large: true
    create: var time = new AtomicLong(); var cache = new ExpiringCache<String, Integer>(1000, () -> time.get())
    threads:
      T: repeat(1100, i -> cache.put("K" + i, i)); time.set(999); print("" + cache.get("K0")); print("" + cache.get("K1099"))
    prints: 0 1099
  - about: A has expired between two fresh values, and T gets it. Then the cache must no longer hold the value.
    large: true
    create: var time = new AtomicLong(); var cache = new ExpiringCache<String, Integer>(1000, () -> time.get()); cache.put("B", 1); cache.put("A", 1234567); time.set(500); cache.put("B", 2); cache.put("C", 3); time.set(1200)
    threads:
      T: cache.get("A"); pause(5000); mustForget(cache, 1234567); print("forgotten")
    prints: forgotten
  - about: The clock is slow. Three threads use the cache at the same time.
    except: [python, go]
    large: true
    create: 'var time = new AtomicLong(); var cache = new ExpiringCache<String, Integer>(1000, () -> { pause(2); return time.get(); })'
    threads:
      T1: cache.put("A", 1); cache.get("A")
      T2: cache.put("B", 2); cache.get("B")
      T3: cache.put("C", 3); cache.get("A")
    afterwards: cache.get("A"); cache.get("B"); cache.get("C")
