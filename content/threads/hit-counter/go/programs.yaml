programs:
  - about: Twenty goroutines count three hits each.
    large: true
    create: counter := NewHitCounter()
    threads:
      T1: 'repeat(3, func(i int) { counter.Hit() })'
      T2: 'repeat(3, func(i int) { counter.Hit() })'
      T3: 'repeat(3, func(i int) { counter.Hit() })'
      T4: 'repeat(3, func(i int) { counter.Hit() })'
      T5: 'repeat(3, func(i int) { counter.Hit() })'
      T6: 'repeat(3, func(i int) { counter.Hit() })'
      T7: 'repeat(3, func(i int) { counter.Hit() })'
      T8: 'repeat(3, func(i int) { counter.Hit() })'
      T9: 'repeat(3, func(i int) { counter.Hit() })'
      T10: 'repeat(3, func(i int) { counter.Hit() })'
      T11: 'repeat(3, func(i int) { counter.Hit() })'
      T12: 'repeat(3, func(i int) { counter.Hit() })'
      T13: 'repeat(3, func(i int) { counter.Hit() })'
      T14: 'repeat(3, func(i int) { counter.Hit() })'
      T15: 'repeat(3, func(i int) { counter.Hit() })'
      T16: 'repeat(3, func(i int) { counter.Hit() })'
      T17: 'repeat(3, func(i int) { counter.Hit() })'
      T18: 'repeat(3, func(i int) { counter.Hit() })'
      T19: 'repeat(3, func(i int) { counter.Hit() })'
      T20: 'repeat(3, func(i int) { counter.Hit() })'
    afterwards: print(fmt.Sprint(counter.Total()))
    prints: 60
