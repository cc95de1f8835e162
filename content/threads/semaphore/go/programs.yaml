programs:
  - about: There are 1,100 permits. One goroutine takes them all.
    large: true
    create: permits := NewPermits(1100)
    threads:
      T: 'repeat(1099, func(i int) { permits.Acquire() }); permits.TryAcquire(); permits.TryAcquire()'
  - about: One goroutine releases 11,000 permits.
    promise: The number of permits has no upper limit.
    large: true
    create: permits := NewPermits(0)
    threads:
      T: 'repeat(11000, func(i int) { permits.Release() }); print(fmt.Sprint(permits.TryAcquire()))'
    prints: "true"
