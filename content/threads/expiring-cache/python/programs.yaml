programs:
  - about: One thread puts 260 keys. They expire, except for one that it puts again.
    large: true
    create: 'time = AtomicLong(); cache = ExpiringCache(1000, lambda: time.get())'
    threads:
      T: 'repeat(260, lambda i: cache.put(f"K{i}", i)); time.set(999); print(cache.get("K0")); print(cache.get("K259")); cache.put("K5", 7); time.set(1000); print(cache.get("K259")); print(cache.get("K0")); print(cache.get("K5"))'
    prints: 0 259 None None 7
  - about: The clock is slow. Three threads use the cache at the same time.
    large: true
    create: 'slow = AtomicLong(); time = AtomicLong(); cache = ExpiringCache(1000, lambda: (slow.get() and pause(2), time.get())[-1]); slow.set(1)'
    threads:
      T1: cache.put("A", 1); cache.get("A")
      T2: cache.put("B", 2); cache.get("B")
      T3: cache.put("C", 3); cache.get("A")
    afterwards: cache.get("A"); cache.get("B"); cache.get("C")
