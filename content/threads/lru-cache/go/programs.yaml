programs:
  - about: The capacity is 5. One goroutine uses nine keys, in 200 rounds.
    large: true
    create: cache := NewLruCache(5)
    threads:
      T: 'repeat(200, func(i int) { cache.Put(fmt.Sprint(1000 + i * i % 53 % 9), i % 3); print(fmt.Sprint(cache.Get(fmt.Sprint(1000 + i * i % 47 % 9)))) })'
  - about: The capacity is 20. One goroutine uses 29 keys, in 200 rounds.
    large: true
    create: cache := NewLruCache(20)
    threads:
      T: 'repeat(200, func(i int) { cache.Put(fmt.Sprint(1000 + i * i % 211 % 29), i); print(fmt.Sprint(cache.Get(fmt.Sprint(1000 + i * i % 199 % 29)))) })'
  - about: One goroutine gets A 1,100 times, and then B once. So C evicts A.
    large: true
    create: cache := NewLruCache(2); cache.Put("A", 1); cache.Put("B", 2)
    threads:
      T: 'repeat(1100, func(i int) { cache.Get("A") }); cache.Get("B"); cache.Put("C", 3); print(fmt.Sprint(cache.Get("A"))); print(fmt.Sprint(cache.Get("B")))'
    prints: 0 false 2 true
  - about: The capacity is 260. One goroutine fills the cache, uses the oldest key, and adds one more.
    large: true
    create: cache := NewLruCache(260)
    threads:
      T: 'repeat(260, func(i int) { cache.Put(fmt.Sprint("K", i), i) }); print(fmt.Sprint(cache.Get("K0"))); cache.Put("A", 1); print(fmt.Sprint(cache.Get("K0"))); print(fmt.Sprint(cache.Get("K1"))); print(fmt.Sprint(cache.Get("K2")))'
    prints: 0 true 0 true 0 false 2 true
