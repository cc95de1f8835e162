programs:
  - about: One goroutine puts jobs faster than it takes them, until 1,100 are left. Then it closes the queue and takes those.
    large: true
    create: 'queue := NewJobQueue(); take := func() { if job, ok := queue.Take(); ok { print(job) } else { print("none") } }'
    threads:
      T: 'repeat(275, func(i int) { queue.Put("A"); queue.Put("B"); queue.Put("C"); queue.Put("D"); queue.Put("E"); take() }); queue.Close(); repeat(1101, func(i int) { take() })'
    prints: (A B C D E ){275}none
  - about: One goroutine puts 11,000 jobs, and nobody takes one.
    large: true
    create: queue := NewJobQueue()
    threads:
      T: 'repeat(11000, func(i int) { queue.Put("A") }); print(fmt.Sprint(queue.Put("B")))'
    prints: "true"
