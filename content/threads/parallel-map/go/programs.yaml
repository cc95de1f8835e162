programs:
  - about: The first item takes longer than the second. T2 maps another list at the same time.
    create: parallel := NewParallelMap()
    threads:
      T1: 'parallel.Apply([]int{2, 1}, func(n int) int { pause(n); return n * 10 })'
      T2: 'parallel.Apply([]int{3}, func(n int) int { return n * 10 })'
  - about: Ten items are processed at the same time. They wait for each other, and for T2.
    create: parallel := NewParallelMap(); all := newMeeting(11)
    threads:
      T1: 'print(fmt.Sprint(parallel.Apply([]int{1, 2, 3, 4, 5, 6, 7, 8, 9, 10}, func(n int) int { all.Wait(); return n })))'
      T2: all.Wait()
    prints: \[1 2 3 4 5 6 7 8 9 10\]
  - about: Three items finish at the same time.
    create: parallel := NewParallelMap()
    threads:
      T: 'print(fmt.Sprint(parallel.Apply([]int{3, 1, 2}, func(n int) int { pause(1); return n * 10 })))'
    prints: \[30 10 20\]
  - about: One goroutine maps an empty list, equal items, and the same items with a different function.
    promise: The list may be empty, and may contain duplicates.
    large: true
    create: parallel := NewParallelMap()
    threads:
      T: 'print(fmt.Sprint(parallel.Apply([]int{}, func(n int) int { return n }))); print(fmt.Sprint(parallel.Apply([]int{7, 0, 7, -1, 7}, func(n int) int { return n * 10 }))); print(fmt.Sprint(parallel.Apply([]int{7, 0, 7, -1, 7}, func(n int) int { return n * n }))); print(fmt.Sprint(parallel.Apply([]int{0}, func(n int) int { return n * 10 }))); print(fmt.Sprint(parallel.Apply([]int{}, func(n int) int { return n })))'
    prints: \[\] \[70 0 70 -10 70\] \[49 0 49 1 49\] \[0\] \[\]
  - about: Thirteen results arrive out of order.
    large: true
    create: parallel := NewParallelMap()
    threads:
      T: 'print(fmt.Sprint(parallel.Apply([]int{9, 30, 2, 12, 5, 11, 1, 8, 4, 10, 7, 3, 6}, func(n int) int { pause(n); return n * 10 })))'
    prints: \[90 300 20 120 50 110 10 80 40 100 70 30 60\]
  - about: Three calls overlap. Each one returns when its own work is done.
    promise:
      comes later: Parallelism
    large: true
    create: parallel := NewParallelMap()
    threads:
      T1: 'print(fmt.Sprint(parallel.Apply([]int{10, 400}, func(n int) int { pause(n); return n * 10 })))'
      T2: 'pause(5); print(fmt.Sprint(parallel.Apply([]int{100, 10, 20}, func(n int) int { pause(n); return n * 10 })))'
      T3: 'pause(15); print(fmt.Sprint(parallel.Apply([]int{700}, func(n int) int { pause(n); return n * 10 })))'
    prints: \[1000 100 200\] \[100 4000\] \[7000\]
  - about: One item takes more than ten minutes.
    large: true
    create: parallel := NewParallelMap()
    threads:
      T: 'print(fmt.Sprint(parallel.Apply([]int{1, 610000, 2}, func(n int) int { pause(n); return n * 10 })))'
    prints: \[10 6100000 20\]
  - about: The same item occurs three times, and the three wait for each other. The work runs once for each.
    promise:
      Wrong output: Call work once for each element, and don't change the list.
    large: true
    create: parallel := NewParallelMap(); all := newMeeting(3)
    threads:
      T: 'print(fmt.Sprint(parallel.Apply([]int{7, 7, 7}, func(n int) int { print("work"); all.Wait(); return n })))'
    prints: work work work \[7 7 7\]
  - about: 1,100 items are processed at the same time. They wait for each other.
    large: true
    create: 'parallel := NewParallelMap(); all := newMeeting(1100); items := make([]int, 1100); for i := range items { items[i] = i }'
    threads:
      T: 'print(fmt.Sprint(fmt.Sprint(items) == fmt.Sprint(parallel.Apply(items, func(n int) int { all.Wait(); return n }))))'
    prints: true
  - about: One goroutine maps the same list twice. The list and the first result stay as they were.
    promise:
      Wrong output: Call work once for each element, and don't change the list.
    words:
      '.*': the list and the two results are $0
    large: true
    create: 'parallel := NewParallelMap(); items := []int{3, 1, 2}; var results [][]int'
    threads:
      T: 'results = append(results, parallel.Apply(items, func(n int) int { return n * 10 })); results = append(results, parallel.Apply(items, func(n int) int { return n + 1 })); print(fmt.Sprint(items, results))'
    prints: \[3 1 2\] \[\[30 10 20\] \[4 2 3\]\]
  - about: The work function calls the method again.
    large: true
    create: parallel := NewParallelMap()
    threads:
      T: 'print(fmt.Sprint(parallel.Apply([]int{1, 2}, func(n int) int { return parallel.Apply([]int{5, n}, func(m int) int { return m * 10 })[1] })))'
    prints: \[10 20\]
  - about: One goroutine maps 140 lists, one after another.
    large: true
    create: parallel := NewParallelMap()
    threads:
      T: 'repeat(140, func(int) { parallel.Apply([]int{1, 2}, func(n int) int { return n }) }); print(fmt.Sprint(parallel.Apply([]int{1, 2}, func(n int) int { return n * 10 })))'
    prints: \[10 20\]
