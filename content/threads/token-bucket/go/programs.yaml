programs:
  - about: One goroutine tries 300 times, at uneven intervals.
    promise: One token is added every refillMillis, starting from time 0, unless the bucket is full.
    large: true
    create: time := new(atomic.Int64); bucket := NewTokenBucket(5, 49, time.Load)
    threads:
      T: 'repeat(150, func(i int) { time.Add(int64(i * i % 71)); print(fmt.Sprint(bucket.TryTake())) }); time.Add(1000); repeat(150, func(i int) { time.Add(7); print(fmt.Sprint(bucket.TryTake())) })'
  - about: A token is added every millisecond, and weeks pass between calls.
    promise: One token is added every refillMillis, starting from time 0, unless the bucket is full.
    large: true
    create: time := new(atomic.Int64); bucket := NewTokenBucket(2, 1, time.Load)
    threads:
      T: bucket.TryTake(); bucket.TryTake(); time.Store(3000000000); bucket.TryTake(); bucket.TryTake(); bucket.TryTake(); time.Add(4294967296); bucket.TryTake(); time.Add(2147483647); bucket.TryTake(); bucket.TryTake(); bucket.TryTake(); time.Add(1); bucket.TryTake(); bucket.TryTake()
  - about: A token is added every 30 days.
    promise: One token is added every refillMillis, starting from time 0, unless the bucket is full.
    large: true
    create: time := new(atomic.Int64); bucket := NewTokenBucket(1, 2592000000, time.Load)
    threads:
      T: bucket.TryTake(); bucket.TryTake(); time.Store(2591999999); bucket.TryTake(); time.Add(1); bucket.TryTake(); bucket.TryTake()
  - about: The capacity is 1,100. One goroutine empties the bucket, and empties it again after 1,050 tokens have been added.
    large: true
    create: time := new(atomic.Int64); bucket := NewTokenBucket(1100, 10, time.Load)
    threads:
      T: 'repeat(1099, func(i int) { bucket.TryTake() }); print(fmt.Sprint(bucket.TryTake())); print(fmt.Sprint(bucket.TryTake())); time.Store(10500); repeat(1049, func(i int) { bucket.TryTake() }); print(fmt.Sprint(bucket.TryTake())); print(fmt.Sprint(bucket.TryTake()))'
    prints: (?i)true false true false
  - about: The clock is slow. Twenty goroutines want one of 18 tokens.
    large: true
    create: 'time := new(atomic.Int64); bucket := NewTokenBucket(18, 1000, func() int64 { pause(2); return time.Load() })'
    threads:
      T1: print(fmt.Sprint(bucket.TryTake()))
      T2: print(fmt.Sprint(bucket.TryTake()))
      T3: print(fmt.Sprint(bucket.TryTake()))
      T4: print(fmt.Sprint(bucket.TryTake()))
      T5: print(fmt.Sprint(bucket.TryTake()))
      T6: print(fmt.Sprint(bucket.TryTake()))
      T7: print(fmt.Sprint(bucket.TryTake()))
      T8: print(fmt.Sprint(bucket.TryTake()))
      T9: print(fmt.Sprint(bucket.TryTake()))
      T10: print(fmt.Sprint(bucket.TryTake()))
      T11: print(fmt.Sprint(bucket.TryTake()))
      T12: print(fmt.Sprint(bucket.TryTake()))
      T13: print(fmt.Sprint(bucket.TryTake()))
      T14: print(fmt.Sprint(bucket.TryTake()))
      T15: print(fmt.Sprint(bucket.TryTake()))
      T16: print(fmt.Sprint(bucket.TryTake()))
      T17: print(fmt.Sprint(bucket.TryTake()))
      T18: print(fmt.Sprint(bucket.TryTake()))
      T19: print(fmt.Sprint(bucket.TryTake()))
      T20: print(fmt.Sprint(bucket.TryTake()))
    prints: '(?i)((true )*false ?){2}(true ?)*'
