name: Thread-Safe LRU Cache
aliases: [least recently used cache, concurrent cache]
difficulty: medium
topics: [atomicity, locks, caching]
minutes: 25
class: LruCache
promises:
  hangs: Progress
  race: Data races
  instead of null: Eviction | Capacity
  instead of None: Eviction | Capacity
  instead of 0, false: Eviction | Capacity
  returns null: Eviction
  returns None: Eviction
  returns 0, false: Eviction
  get finds nothing: Eviction
  otherwise: Eviction | Adds the value, or replaces the old one.
words:
  'null|None|0 false': get finds nothing
  '(.*?)( true)?': get returns $1
hints:
  - The cache holds A and B and is full. What if one thread gets A while another adds C?
  - A lookup changes the recency order, so it's a write, too.
  - Guard the map and the recency order with one exclusive lock in both methods.
programs:
  - about: The cache is full. T1 adds C and T2 adds D.
    promise:
      Lost update: Adds the value, or replaces the old one.
      instead of null: Capacity | Eviction
      instead of None: Capacity | Eviction
      instead of 0, false: Capacity | Eviction
    create: var cache = new LruCache<String, Integer>(2); cache.put("A", 1); cache.put("B", 2)
    threads:
      T1: cache.put("C", 3)
      T2: cache.put("D", 4)
    afterwards: cache.get("A"); cache.get("B"); cache.get("C"); cache.get("D")
  - about: The cache is full. T1 uses A while T2 adds C.
    create: var cache = new LruCache<String, Integer>(2); cache.put("A", 1); cache.put("B", 2)
    threads:
      T1: cache.get("A")
      T2: cache.put("C", 3)
    afterwards: cache.get("A"); cache.get("B"); cache.get("C")
  - about: T1 uses A while T2 uses B.
    create: var cache = new LruCache<String, Integer>(2); cache.put("A", 1); cache.put("B", 2)
    threads:
      T1: cache.get("A")
      T2: cache.get("B")
  - about: One thread uses a cache that holds two entries.
    create: var cache = new LruCache<String, Integer>(2)
    threads:
      T: cache.get("A"); cache.get("B"); cache.get("C"); cache.put("A", 1); cache.put("A", 2); cache.put("B", 3); cache.put("C", 4)
  - about: One thread uses a cache that holds a single entry.
    create: var cache = new LruCache<String, Integer>(1)
    threads:
      T: cache.get("A"); cache.get("B"); cache.put("A", 1); cache.put("A", 2); cache.put("B", 3)
  - about: The cache is full. Two threads use it at the same time.
    create: var cache = new LruCache<String, Integer>(2); cache.put("A", 1); cache.put("B", 2)
    pick: 2
    threads:
      Get: cache.get("A")
      Replace: cache.put("A", 3)
      Add: cache.put("C", 4)
      Look: cache.get("C"); cache.get("A")
    afterwards: cache.get("A"); cache.get("B"); cache.get("C")
  - about: The cache has A, B and C, and is full. Two threads use it. Then E evicts the least recently used key.
    create: var cache = new LruCache<String, Integer>(3); cache.put("A", 1); cache.put("B", 2); cache.put("C", 3)
    pick: 2
    threads:
      Oldest: cache.get("A")
      Newest: cache.get("C")
      Replace: cache.put("B", 4)
      Add: cache.put("D", 5)
    afterwards: cache.put("E", 6); cache.get("A"); cache.get("B"); cache.get("C"); cache.get("D")
  - about: The cache has room for one more key. Two threads use it at the same time.
    create: var cache = new LruCache<String, Integer>(2); cache.put("A", 1)
    pick: 2
    threads:
      Get: cache.get("A")
      Add B: cache.put("B", 2)
      Add C: cache.put("C", 3); cache.get("A")
    afterwards: cache.get("A"); cache.get("B"); cache.get("C")
  - about: The capacity is 1, and the cache is empty. Two threads use it at the same time.
    promise:
      instead of null: Capacity | Eviction
      instead of None: Capacity | Eviction
      instead of 0, false: Capacity | Eviction
    create: var cache = new LruCache<String, Integer>(1)
    pick: 2
    threads:
      First: cache.put("A", 1); cache.get("A")
      Second: cache.put("A", 2)
      Other: cache.put("B", 3); cache.get("B")
    afterwards: cache.get("A"); cache.get("B")
  - about: The cache is full. T1 adds C while T2 uses B and A.
    create: var cache = new LruCache<String, Integer>(2); cache.put("A", 1); cache.put("B", 2)
    threads:
      T1: cache.put("C", 3)
      T2: cache.get("B"); cache.get("A")
    afterwards: cache.get("C")
  - about: The capacity is 3. One thread uses the value 0, the empty key, and keys with the same hash code in Java.
    create: var cache = new LruCache<String, Integer>(3); cache.put("", 0); cache.put("Aa", 0); cache.put("BB", 1)
    threads:
      T: cache.get(""); cache.get("Aa"); cache.get("BB"); cache.get("D"); cache.put("", 0); cache.put("Aa", 2); cache.put("BB", 1); cache.put("D", 3)
  - about: The capacity is 5. One thread uses nine keys, in 200 rounds.
    except: [go]
    large: true
    create: var cache = new LruCache<Integer, Integer>(5)
    threads:
      T: 'repeat(200, i -> { cache.put(1000 + i * i % 53 % 9, i % 3); print("" + cache.get(1000 + i * i % 47 % 9)); })'
  - about: The capacity is 20. One thread uses 29 keys, in 200 rounds.
    except: [go]
    large: true
    create: var cache = new LruCache<Integer, Integer>(20)
    threads:
      T: 'repeat(200, i -> { cache.put(1000 + i * i % 211 % 29, i); print("" + cache.get(1000 + i * i % 199 % 29)); })'
  - about: One thread gets A 1,100 times, and then B once. So C evicts A.
    except: [go]
    large: true
    create: var cache = new LruCache<String, Integer>(2); cache.put("A", 1); cache.put("B", 2)
    threads:
      T: repeat(1100, i -> cache.get("A")); cache.get("B"); cache.put("C", 3); print("" + cache.get("A")); print("" + cache.get("B"))
    prints: (null|None) 2
  - about: There are two caches.
    promise: No shared state
    large: true
    create: var cache = new LruCache<String, Integer>(2); cache.put("A", 1); cache.put("B", 2); var other = new LruCache<String, Integer>(1)
    threads:
      T: other.get("A"); other.put("A", 3); other.put("C", 4); cache.get("A"); cache.get("B"); cache.get("C"); other.get("A"); other.get("C")
  - about: The capacity is 1,030. One thread fills the cache, uses the oldest key, and adds one more.
    except: [python, go]
    large: true
    create: var cache = new LruCache<String, Integer>(1030)
    threads:
      T: repeat(1030, i -> cache.put("K" + i, i)); print("" + cache.get("K0")); cache.put("A", 1); print("" + cache.get("K0")); print("" + cache.get("K1")); print("" + cache.get("K2"))
    prints: 0 0 null 2
