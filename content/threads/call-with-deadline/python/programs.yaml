programs:
  - about: T1's task takes 10 ms, but its deadline is 5 ms. T2's task takes 3 ms.
    promise:
      'wrong: call returns "fast"': Independence
    create: |
      deadline = Deadline()
      def slow():
          try:
              pause(10)
              print("finished")
          except CancelledError:
              print("stopped")
              raise
          return "slow"
    threads:
      T1: print(deadline.call(slow, 5))
      T2: 'print(deadline.call(lambda: (pause(3), "fast")[-1], 5))'
    prints: fast (stopped None|None stopped)
  - about: Two tasks each call another task. Both finish in time.
    create: deadline = Deadline()
    threads:
      T1: 'deadline.call(lambda: (pause(2), "A")[-1], 5)'
      T2: 'deadline.call(lambda: (pause(2), "B")[-1], 5)'
  - about: Five calls overlap, each with its own deadline. Each task returns its own duration. T2's and T4's tasks are late. T6 checks after 50 ms.
    large: true
    create: |
      deadline = Deadline()
      other = Deadline()
      def needs(millis):
          def task():
              try:
                  pause(millis)
              except CancelledError:
                  print("stopped")
                  raise
              return millis
          return task
      slow = needs(100)
    threads:
      T1: print(deadline.call(slow, 200))
      T2: pause(5); print(deadline.call(slow, 15))
      T3: pause(10); print(deadline.call(needs(70), 300))
      T4: pause(15); print(deadline.call(slow, 45))
      T5: pause(25); print(other.call(needs(10), 150))
      T6: pause(50); print("later")
    prints: (stopped None|None stopped) 10 later (stopped None|None stopped) 70 100
  - about: T1's first task ends long before its deadline, and its second one runs past that time. Then two tasks are late. T2 checks after 30 ms.
    large: true
    create: |
      deadline = Deadline()
      other = Deadline()
      def needs(millis):
          def task():
              try:
                  pause(millis)
              except CancelledError:
                  print("stopped")
                  raise
              return millis
          return task
      slow = needs(100)
    threads:
      T1: print(deadline.call(needs(10), 50)); print(deadline.call(slow, 200)); print(deadline.call(slow, 20)); print(deadline.call(slow, 20)); print(deadline.call(needs(10), 50))
      T2: pause(30); print("later")
    prints: 10 later 100 (stopped None|None stopped) (stopped None|None stopped) 10
  - about: The deadline is 1,550 ms. T1's task takes 10 ms less, and T2's takes 20 ms more. T3 checks after 1,560 ms.
    large: true
    create: |
      deadline = Deadline()
      other = Deadline()
      def needs(millis):
          def task():
              try:
                  pause(millis)
              except CancelledError:
                  print("stopped")
                  raise
              return millis
          return task
      slow = needs(100)
    threads:
      T1: print(deadline.call(needs(1540), 1550))
      T2: print(deadline.call(needs(1570), 1550))
      T3: pause(1560); print("later")
    prints: 1540 (stopped None|None stopped) later
  - about: The deadline is 0 ms, and the task takes 100 ms. T2 checks after 5 ms.
    promise:
      'missing: call gives up': With a deadline of 0 ms, don't wait at all.
    large: true
    create: |
      deadline = Deadline()
      other = Deadline()
      def needs(millis):
          def task():
              try:
                  pause(millis)
              except CancelledError:
                  print("stopped")
                  raise
              return millis
          return task
      slow = needs(100)
    threads:
      T1: print(deadline.call(slow, 0))
      T2: pause(5); print("later")
    prints: (None|(stopped None|None stopped)) later
  - about: A task takes 70 seconds with a deadline of 80. The next one takes 100 ms with a deadline of 50 days.
    large: true
    create: |
      deadline = Deadline()
      other = Deadline()
      def needs(millis):
          def task():
              try:
                  pause(millis)
              except CancelledError:
                  print("stopped")
                  raise
              return millis
          return task
      slow = needs(100)
    threads:
      T: print(deadline.call(needs(70000), 80000)); print(deadline.call(slow, 4294967300))
    prints: 70000 100
  - about: A task calls the method again, and so on, until 70 calls wait at once.
    promise: Many threads call the method at once. Their tasks don't wait for each other.
    large: true
    create: |
      deadline = Deadline()
      def nested(depth):
          if depth == 0:
              pause(2)
              return "A"
          def task():
              return nested(depth - 1)
          return deadline.call(task, 5000)
    threads:
      T: print(nested(70))
    prints: A
  - about: Tasks finish immediately. Their results are 0, False, an empty list and an empty string.
    create: deadline = Deadline()
    threads:
      T: 'print(deadline.call(lambda: 0, 5)); print(deadline.call(lambda: False, 5)); print(deadline.call(lambda: [], 5)); pause(1); print(deadline.call(lambda: "", 5) == "")'
    prints: 0 False \[\] True
  - about: T1's task fails. That doesn't affect T2's task, or T1's next one. T3 checks after 40 ms.
    large: true
    create: |
      deadline = Deadline()
      def failing():
          try:
              deadline.call(lambda: (pause(2), fail()), 10)
          except Exception:
              pass
    threads:
      T1: 'failing(); print(deadline.call(lambda: "A", 5))'
      T2: 'print(deadline.call(lambda: (pause(25), "B")[-1], 50))'
      T3: pause(40); print("later")
    prints: A B later
