name: Fan Out, Fan In
aliases: [parallel map, scatter gather, ordered results]
difficulty: medium
topics: [thread-pools, ordering]
minutes: 20
class: ParallelMap
programs:
  - about: The first item takes longer than the second. T2 maps another list at the same time.
    except: [go]
    create: var map = new ParallelMap()
    threads:
      T1: 'map.apply(List.of(1, 0), n -> { pause(n); return n * 10; })'
      T2: map.apply(List.of(3), n -> n * 10)
  - about: Ten items are worked on at the same time. They wait for each other, and for T2.
    except: [go]
    create: var map = new ParallelMap(); var all = new Phaser(11)
    threads:
      T1: 'print("" + map.apply(List.of("a", "b", "c", "d", "e", "f", "g", "h", "i", "j"), s -> { all.arriveAndAwaitAdvance(); return s; }))'
      T2: all.arriveAndAwaitAdvance()
    prints: \[a, b, c, d, e, f, g, h, i, j\]
