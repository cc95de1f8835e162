name: Hit Counter
aliases: [racing counter, thread-safe counter]
difficulty: easy
topics: [atomicity, visibility]
minutes: 10
class: HitCounter
programs:
  - about: Two threads count one hit each.
    create: var counter = new HitCounter()
    threads:
      T1: counter.hit()
      T2: counter.hit()
    afterwards: counter.total()
  - about: T1 counts two hits. T2 asks for the total twice.
    create: var counter = new HitCounter()
    threads:
      T1: counter.hit(); counter.hit()
      T2: counter.total(); counter.total()
  - about: One hit is counted. Three threads use the counter at the same time.
    create: var counter = new HitCounter(); counter.hit()
    pick: 3
    threads:
      Hit: counter.hit()
      Total: counter.total()
    afterwards: counter.total()
  - about: One thread counts 1,100 hits.
    large: true
    create: var counter = new HitCounter()
    threads:
      T: repeat(1100, i -> counter.hit()); counter.total()
