name: Fan Out, Fan In
aliases: [parallel map, scatter gather, ordered results]
difficulty: medium
topics: [thread-pools, ordering]
minutes: 20
class: ParallelMap
promises:
  crashes: The method waits for all of these calls, and returns the results in the order of the items.
  race: Data races
  Goroutine leak: Leaks in Go
  hangs + has a barrier: Parallelism
  hangs: Parallelism | The method waits for all of these calls, and returns the results in the order of the items.
  'returns []': Completeness
  'null': Completeness
  'None': Completeness
  Missing await: Completeness
  otherwise: Order | Completeness
words:
  work: work is called
  thrown: apply throws
  '(?i)true': apply returns all results in order
  '(?i)false': apply returns the wrong list
  '.*': apply returns $0
hints:
  - B finishes before A. Where does B's result go?
  - Separate starting the work from waiting for it.
  - Keep a future or result slot per index. Start everything, then wait for everything.
programs:
  - about: The first item takes longer than the second. T2 maps another list at the same time.
    except: [go]
    create: var map = new ParallelMap()
    threads:
      T1: 'map.apply(List.of(1, 0), n -> { pause(n); return n * 10; })'
      T2: map.apply(List.of(3), n -> n * 10)
  - about: Three items finish at the same time.
    except: [go]
    create: var map = new ParallelMap()
    threads:
      T: 'print("" + map.apply(List.of(3, 1, 2), n -> { pause(1); return n * 10; }))'
    prints: \[30, 10, 20\]
  - about: One thread maps an empty list, equal items, and the same items with a different function.
    promise: The list may be empty, and may contain duplicates.
    except: [go]
    large: true
    create: var map = new ParallelMap()
    threads:
      T: 'print("" + map.apply(List.of(), n -> { return n; })); print("" + map.apply(List.of(7, 0, 7, -1, 7), n -> { return n * 10; })); print("" + map.apply(List.of(7, 0, 7, -1, 7), n -> { return n * n; })); print("" + map.apply(List.of(0), n -> { return n * 10; })); print("" + map.apply(List.of(), n -> { return n; }))'
    prints: \[\] \[70, 0, 70, -10, 70\] \[49, 0, 49, 1, 49\] \[0\] \[\]
  - about: Thirteen results arrive out of order.
    except: [go]
    large: true
    create: var map = new ParallelMap()
    threads:
      T: 'print("" + map.apply(List.of(9, 30, 2, 12, 5, 11, 1, 8, 4, 10, 7, 3, 6), n -> { pause(n); return n * 10; }))'
    prints: \[90, 300, 20, 120, 50, 110, 10, 80, 40, 100, 70, 30, 60\]
  - about: Three calls overlap. Each one returns when its own work is done.
    promise:
      comes later: Parallelism
    except: [go]
    large: true
    create: var map = new ParallelMap()
    threads:
      T1: 'print("" + map.apply(List.of(10, 400), n -> { pause(n); return n * 10; }))'
      T2: 'pause(5); print("" + map.apply(List.of(100, 10, 20), n -> { pause(n); return n * 10; }))'
      T3: 'pause(15); print("" + map.apply(List.of(700), n -> { pause(n); return n * 10; }))'
    prints: \[1000, 100, 200\] \[100, 4000\] \[7000\]
  - about: One item takes more than ten minutes.
    except: [go]
    large: true
    create: var map = new ParallelMap()
    threads:
      T: 'print("" + map.apply(List.of(1, 610000, 2), n -> { pause(n); return n * 10; }))'
    prints: \[10, 6100000, 20\]
  - about: The same item occurs three times, and the three wait for each other. The work runs once for each.
    promise:
      Wrong output: Call work once for each element, and don't change the list.
    except: [go]
    large: true
    create: var map = new ParallelMap(); var all = new Phaser(3)
    threads:
      T: 'print("" + map.apply(List.of("a", "a", "a"), s -> { print("work"); all.arriveAndAwaitAdvance(); return s; }))'
    prints: work work work \[a, a, a\]
  - about: 1,100 items are processed at the same time. They wait for each other.
    except: [python, go]
    large: true
    create: var map = new ParallelMap(); var all = new Phaser(1100); var items = java.util.stream.IntStream.range(0, 1100).boxed().toList()
    threads:
      T: 'print("" + items.equals(map.apply(items, n -> { all.arriveAndAwaitAdvance(); return n; })))'
    prints: true
  - about: One thread maps the same list twice. The list and the first result stay as they were.
    promise:
      Wrong output: Call work once for each element, and don't change the list.
    words:
      '.*': the list and the two results are $0
    except: [python, go]
    large: true
    create: var map = new ParallelMap(); var items = new ArrayList<>(List.of(3, 1, 2)); var results = new ArrayList<List<Integer>>()
    threads:
      T: results.add(map.apply(items, n -> n * 10)); results.add(map.apply(items, n -> n + 1)); print(items + " " + results)
    prints: \[3, 1, 2\] \[\[30, 10, 20\], \[4, 2, 3\]\]
  - about: The work function calls the method again, and its results are lists.
    except: [python, go]
    large: true
    create: var map = new ParallelMap()
    threads:
      T: 'print("" + map.apply(List.of(1, 2), n -> { try { return map.apply(List.of(n, 5), m -> m * 10); } catch (Exception e) { throw new IllegalStateException(e); } }))'
    prints: \[\[10, 50\], \[20, 50\]\]
  - about: One thread maps 140 lists, one after another.
    except: [go]
    large: true
    create: var map = new ParallelMap()
    threads:
      T: repeat(140, i -> map.apply(List.of(1, 2), n -> n)); print("" + map.apply(List.of(1, 2), n -> n * 10))
    prints: \[10, 20\]
  - about: T1 is interrupted while it waits. It may throw, but it must not return an incomplete list.
    promise: Completeness
    except: [python, go]
    large: true
    create: 'var map = new ParallelMap(); Callable<String> whole = () -> { try { return "" + map.apply(List.of(10, 20), n -> { pause(n); return n; }); } catch (Exception e) { return "thrown"; } }'
    threads:
      T1: print(whole.call())
      T2: pause(5); interrupt("T1")
    prints: thrown|\[10, 20\]
