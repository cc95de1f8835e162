programs:
  - about: Forty items are processed at the same time. They wait for each other.
    large: true
    create: map = ParallelMap(); all = Meeting(40); items = list(range(40))
    threads:
      T: 'print(items == list(map.apply(items, lambda n: (all.wait(), n)[-1])))'
    prints: True
  - about: One thread maps the same list twice. The list and the first result stay as they were.
    promise:
      Wrong output: Call work once for each element, and don't change the list.
    words:
      '\[\[.*': the two results are $0
      '.*': the list is $0
    large: true
    create: map = ParallelMap(); items = [3, 1, 2]; results = []
    threads:
      T: 'results.append(map.apply(items, lambda n: n * 10)); results.append(map.apply(items, lambda n: n + 1)); print(items); print(results)'
    prints: \[3, 1, 2\] \[\[30, 10, 20\], \[4, 2, 3\]\]
  - about: The work function calls the method again, and its results are lists.
    large: true
    create: map = ParallelMap()
    threads:
      T: 'print(map.apply([(1, 5), (), [2]], lambda part: map.apply(list(part), lambda n: n * 10)))'
    prints: \[\[10, 50\], \[\], \[20\]\]
