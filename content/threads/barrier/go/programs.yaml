programs:
  - about: 130 goroutines meet twice. T is the last to arrive.
    large: true
    create: 'barrier := NewBarrier(130); meet := func() { barrier.Await(); print("on"); barrier.Await() }'
    threads:
      T: 'repeat(129, func(i int) { go meet() }); pause(1); print("T"); barrier.Await(); barrier.Await(); print("done")'
    prints: T (on ){129}done
