programs:
  - about: One goroutine puts and gets 200 times, at uneven intervals.
    large: true
    create: time := new(atomic.Int64); cache := NewExpiringCache(53, time.Load)
    threads:
      T: 'repeat(200, func(i int) { cache.Put(fmt.Sprint(1000 + i * i % 11), i % 3); time.Add(int64(i * i % 23)); print(fmt.Sprint(cache.Get(fmt.Sprint(1000 + i % 6)))) })'
  - about: The clock shows a real date, and weeks pass between calls.
    large: true
    create: time := new(atomic.Int64); time.Store(1700000000123); cache := NewExpiringCache(1000, time.Load)
    threads:
      T: cache.Put("A", 1); cache.Put("B", 2); cache.Put("C", 3); time.Add(999); cache.Get("A"); time.Add(1); cache.Get("A"); time.Add(3000000000); cache.Get("B"); time.Add(1294966296); cache.Get("C")
  - about: Values live for 30 days.
    large: true
    create: time := new(atomic.Int64); cache := NewExpiringCache(2592000000, time.Load)
    threads:
      T: cache.Put("A", 1); time.Store(2591999999); cache.Get("A"); time.Add(1); cache.Get("A")
  - about: One goroutine puts 260 keys. They expire, except for one that it puts again.
    large: true
    create: time := new(atomic.Int64); cache := NewExpiringCache(1000, time.Load)
    threads:
      T: 'repeat(260, func(i int) { cache.Put(fmt.Sprint("K", i), i) }); time.Store(999); print(fmt.Sprint(cache.Get("K0"))); print(fmt.Sprint(cache.Get("K259"))); cache.Put("K5", 7); time.Store(1000); print(fmt.Sprint(cache.Get("K259"))); print(fmt.Sprint(cache.Get("K0"))); print(fmt.Sprint(cache.Get("K5")))'
    prints: 0 true 259 true 0 false 0 false 7 true
  - about: The clock is slow. Three goroutines use the cache at the same time.
    large: true
    create: 'time := new(atomic.Int64); cache := NewExpiringCache(1000, func() int64 { pause(2); return time.Load() })'
    threads:
      T1: cache.Put("A", 1); cache.Get("A")
      T2: cache.Put("B", 2); cache.Get("B")
      T3: cache.Put("C", 3); cache.Get("A")
    afterwards: cache.Get("A"); cache.Get("B"); cache.Get("C")
