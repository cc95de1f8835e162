programs:
  - about: T1's task takes 10 ms, but its deadline is 5 ms. T2's task takes 3 ms.
    promise:
      'wrong: call returns "fast"': Independence
    create: 'deadline := NewDeadline(); slow := func(ctx context.Context) string { select { case <-time.After(10 * time.Millisecond): print("finished"); case <-ctx.Done(): print("stopped") }; return "slow" }; fast := func(context.Context) string { time.Sleep(3 * time.Millisecond); return "fast" }; call := func(task func(context.Context) string) { if value, ok := deadline.Call(task, 5 * time.Millisecond); ok { print(value) } else { print("late") } }'
    threads:
      T1: call(slow)
      T2: call(fast)
    prints: fast (stopped late|late stopped)
  - about: The task ignores its context, and ends after 10 ms. The caller has to continue after 5 ms.
    create: 'deadline := NewDeadline(); stubborn := func(context.Context) string { pause(10); print("ended"); return "slow" }; call := func() { if _, ok := deadline.Call(stubborn, 5 * time.Millisecond); !ok { print("late") } }'
    threads:
      T1: call()
      T2: 'deadline.Call(func(context.Context) string { return "fast" }, 5 * time.Millisecond)'
    prints: late ended
  - about: Two goroutines each call a task. Both finish in time.
    create: deadline := NewDeadline()
    threads:
      T1: 'deadline.Call(func(context.Context) string { pause(2); return "A" }, 5 * time.Millisecond)'
      T2: 'deadline.Call(func(context.Context) string { pause(2); return "B" }, 5 * time.Millisecond)'
  - about: Five calls overlap, each with its own deadline. Each task returns its own duration. T2's and T4's tasks are late. T6 checks after 50 ms.
    large: true
    create: |
      deadline := NewDeadline()
      call := func(needs, has time.Duration) {
          value, ok := deadline.Call(func(ctx context.Context) string {
              select {
              case <-time.After(needs * time.Millisecond):
              case <-ctx.Done():
                  print("stopped")
              }
              return fmt.Sprint(int(needs))
          }, has * time.Millisecond)
          if !ok { value = "late" }
          print(value)
      }
    threads:
      T1: call(100, 200)
      T2: pause(5); call(100, 15)
      T3: pause(10); call(70, 300)
      T4: pause(15); call(100, 45)
      T5: pause(25); call(10, 150)
      T6: pause(50); print("later")
    prints: (stopped late|late stopped) 10 later (stopped late|late stopped) 70 100
  - about: T1's first task ends long before its deadline, and its second one runs past that time. Then two tasks are late. T2 checks after 30 ms.
    large: true
    create: |
      deadline := NewDeadline()
      call := func(needs, has time.Duration) {
          value, ok := deadline.Call(func(ctx context.Context) string {
              select {
              case <-time.After(needs * time.Millisecond):
              case <-ctx.Done():
                  print("stopped")
              }
              return fmt.Sprint(int(needs))
          }, has * time.Millisecond)
          if !ok { value = "late" }
          print(value)
      }
    threads:
      T1: call(10, 50); call(100, 200); call(100, 20); call(100, 20); call(10, 50)
      T2: pause(30); print("later")
    prints: 10 later 100 (stopped late|late stopped) (stopped late|late stopped) 10
  - about: The deadline is 1,550 ms. T1's task takes 10 ms less, and T2's takes 20 ms more. T3 checks after 1,560 ms.
    large: true
    create: |
      deadline := NewDeadline()
      call := func(needs, has time.Duration) {
          value, ok := deadline.Call(func(ctx context.Context) string {
              select {
              case <-time.After(needs * time.Millisecond):
              case <-ctx.Done():
                  print("stopped")
              }
              return fmt.Sprint(int(needs))
          }, has * time.Millisecond)
          if !ok { value = "late" }
          print(value)
      }
    threads:
      T1: call(1540, 1550)
      T2: call(1570, 1550)
      T3: pause(1560); print("later")
    prints: 1540 (stopped late|late stopped) later
  - about: The deadline is 0 ms, and the task takes 100 ms. T2 checks after 5 ms.
    promise:
      'missing: call gives up': With a deadline of 0 ms, don't wait at all.
    large: true
    create: |
      deadline := NewDeadline()
      call := func(needs, has time.Duration) {
          value, ok := deadline.Call(func(ctx context.Context) string {
              select {
              case <-time.After(needs * time.Millisecond):
              case <-ctx.Done():
                  print("stopped")
              }
              return fmt.Sprint(int(needs))
          }, has * time.Millisecond)
          if !ok { value = "late" }
          print(value)
      }
    threads:
      T1: call(100, 0)
      T2: pause(5); print("later")
    prints: (late|(stopped late|late stopped)) later
  - about: A task takes 70 seconds with a deadline of 80. The next one takes 100 ms with a deadline of 50 days.
    large: true
    create: |
      deadline := NewDeadline()
      call := func(needs, has time.Duration) {
          value, ok := deadline.Call(func(ctx context.Context) string {
              select {
              case <-time.After(needs * time.Millisecond):
              case <-ctx.Done():
                  print("stopped")
              }
              return fmt.Sprint(int(needs))
          }, has * time.Millisecond)
          if !ok { value = "late" }
          print(value)
      }
    threads:
      T: call(70000, 80000); call(100, 4294967300)
    prints: 70000 100
  - about: A late task can't be canceled. It ends while the same goroutine waits for its next task.
    large: true
    create: 'deadline := NewDeadline(); call := func(needs int, has time.Duration) string { value, ok := deadline.Call(func(context.Context) string { pause(needs); return fmt.Sprint(needs) }, has * time.Millisecond); if !ok { return "late" }; return value }'
    threads:
      T: print(call(20, 5)); print(call(30, 50)); print(call(2, 5))
    prints: late 30 2
  - about: 1,100 tasks keep running past their deadlines. The next one doesn't wait for them.
    promise: Many threads call the method at once. Their tasks don't wait for each other.
    large: true
    create: 'deadline := NewDeadline(); call := func(needs int, has time.Duration) string { value, ok := deadline.Call(func(context.Context) string { pause(needs); return fmt.Sprint(needs) }, has * time.Millisecond); if !ok { return "late" }; return value }'
    threads:
      T: 'repeat(1100, func(int) { call(2000, 1) }); print(call(2, 5))'
    prints: 2
  - about: A task calls the method again, and so on, until 70 calls wait at once.
    promise: Many threads call the method at once. Their tasks don't wait for each other.
    large: true
    create: 'deadline := NewDeadline(); var nested func(int) string; nested = func(depth int) string { if depth == 0 { pause(2); return "A" }; value, _ := deadline.Call(func(context.Context) string { return nested(depth - 1) }, 5 * time.Second); return value }'
    threads:
      T: print(nested(70))
    prints: A
  - about: Tasks finish immediately, maybe before the caller waits. One result is an empty string.
    create: 'deadline := NewDeadline(); call := func(result string) { value, ok := deadline.Call(func(context.Context) string { return result }, 5 * time.Millisecond); print(fmt.Sprintf("%q %v", value, ok)) }'
    threads:
      T: call(""); pause(1); call("A")
    prints: '"" true "A" true'
  - about: Two goroutines each call a task. It finishes immediately, or it's late.
    create: 'deadline := NewDeadline(); call := func(result string, needs int) string { if value, ok := deadline.Call(func(context.Context) string { if needs > 0 { pause(needs) }; return result }, 5 * time.Millisecond); ok { return value }; return "late" }'
    pick: 2
    threads:
      A: call("A", 0)
      B: call("B", 0)
      Late: call("C", 10)
    afterwards: call("D", 0)
