programs:
  - about: Philosopher 0 eats for an hour, and their neighbor 1 has to wait.
    large: true
    create: table = DiningTable(5); eating = Meeting(2)
    threads:
      P0: 'table.dine(0, lambda: (eating.wait(), pause(3600000), print("0")))'
      P1: 'eating.wait(); table.dine(1, lambda: print("1"))'
    prints: 0 1
  - about: Philosopher 2 eats for an hour, and their neighbor 1 has to wait.
    large: true
    create: table = DiningTable(5); eating = Meeting(2)
    threads:
      P2: 'table.dine(2, lambda: (eating.wait(), pause(3600000), print("2")))'
      P1: 'eating.wait(); table.dine(1, lambda: print("1"))'
    prints: 2 1
