programs:
  - about: The capacity is 260. One thread fills the cache, uses the oldest key, and adds one more.
    large: true
    create: cache = LruCache(260)
    threads:
      T: 'repeat(260, lambda i: cache.put(f"K{i}", i)); print(cache.get("K0")); cache.put("A", 1); print(cache.get("K0")); print(cache.get("K1")); print(cache.get("K2"))'
    prints: 0 0 None 2
