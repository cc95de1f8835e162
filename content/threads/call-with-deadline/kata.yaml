name: Call with a Deadline
aliases: [timeout, cancellation, future cancel]
difficulty: hard
topics: [cancellation, thread-pools]
minutes: 25
class: Deadline
promises:
  race: Data races
  Goroutine leak: Leaks in Go
  hangs: Deadline
  'wrong: a late task': Cancellation
  'wrong: the task that ignores': Deadline
  'wrong: the clock + missing: a task is canceled': Deadline | Cancellation
  'missing: a task is canceled + wrong: call gives up': Cancellation
  'missing: call returns + wrong: call gives up': If a task finishes in time, return its result right away. | Many threads call the method at once. Their tasks don't wait for each other.
  'missing: call returns + wrong: a task is canceled': If a task finishes in time, return its result right away.
  'missing: call returns + wrong: the clock': If a task finishes in time, return its result right away.
  'missing: call gives up + wrong: call returns': Cancellation | Deadline
  'missing: call gives up': Deadline
  'missing: a task is canceled': Cancellation
  Missing await: If a task finishes in time, return its result right away.
  'missing: call returns + wrong: call returns + never comes': Independence
  'missing: the clock': If a task finishes in time, return its result right away. | Returns an empty Optional if it isn't there after millis.
  otherwise: Independence | If a task finishes in time, return its result right away.
words:
  stopped: a task is canceled
  finished: a late task runs to its end
  ended: the task that ignores cancellation ends
  later: the clock is checked
  'Optional.empty|None|late': call gives up
  'Optional\[(.*)\]': call returns "$1"
  '.*': call returns "$0"
hints:
  - A task takes 10 ms, and the deadline is 5 ms. What happens to the caller and the task?
  - Each call needs its own place for the result, and a way to stop waiting.
  - Start the task concurrently, do a timed wait on a future or channel, and cancel on timeout.
programs:
  - about: T1's task takes 10 ms, but its deadline is 5 ms. T2's task takes 3 ms.
    promise:
      'wrong: call returns "fast"': Independence
    except: [python, go]
    create: 'var deadline = new Deadline(); Callable<String> slow = () -> { try { Thread.sleep(10); print("finished"); } catch (InterruptedException e) { print("stopped"); } return "slow"; }'
    threads:
      T1: print("" + deadline.call(slow, 5))
      T2: 'print("" + deadline.call(() -> { Thread.sleep(3); return "fast"; }, 5))'
    prints: Optional\[fast\] (stopped Optional.empty|Optional.empty stopped)
  - about: The task ignores its interrupt, and keeps running for 10 ms. The caller has to continue after 5 ms.
    except: [python, go]
    create: 'var deadline = new Deadline(); Callable<String> stubborn = () -> { pause(10); Thread.interrupted(); pause(10); print("ended"); return "slow"; }'
    threads:
      T1: print("" + deadline.call(stubborn, 5))
      T2: deadline.call(() -> "fast", 5)
    prints: Optional.empty ended
  - about: Two threads each call a task. Both finish in time.
    except: [python, go]
    create: var deadline = new Deadline()
    threads:
      T1: 'deadline.call(() -> { pause(2); return "A"; }, 5)'
      T2: 'deadline.call(() -> { pause(2); return "B"; }, 5)'
  - about: T's first task is late. Its second one finishes in time.
    except: [python, go]
    create: 'var deadline = new Deadline(); Callable<String> slow = () -> { try { Thread.sleep(10); print("finished"); } catch (InterruptedException e) { print("stopped"); } return "slow"; }'
    threads:
      T: 'print("" + deadline.call(slow, 5)); print("" + deadline.call(() -> { pause(3); return "fast"; }, 5))'
    prints: (stopped Optional.empty|Optional.empty stopped) Optional\[fast\]
  - about: Five calls overlap, each with its own deadline. Each task returns its own duration. T2's and T4's tasks are late. T6 checks after 50 ms.
    except: [python, go]
    large: true
    create: 'var deadline = new Deadline(); var other = new Deadline(); IntFunction<Callable<String>> needs = millis -> () -> { try { Thread.sleep(millis); } catch (InterruptedException e) { print("stopped"); } return "" + millis; }; var slow = needs.apply(100); Callable<String> stubborn = () -> { pause(1000); Thread.interrupted(); pause(1000); return "old"; }'
    threads:
      T1: print("" + deadline.call(slow, 200))
      T2: pause(5); print("" + deadline.call(slow, 15))
      T3: pause(10); print("" + deadline.call(needs.apply(70), 300))
      T4: pause(15); print("" + deadline.call(slow, 45))
      T5: pause(25); print("" + other.call(needs.apply(10), 150))
      T6: pause(50); print("later")
    prints: (stopped Optional.empty|Optional.empty stopped) Optional\[10\] later (stopped Optional.empty|Optional.empty stopped) Optional\[70\] Optional\[100\]
  - about: T1's first task ends long before its deadline, and its second one runs past that time. Then two tasks are late. T2 checks after 30 ms.
    except: [python, go]
    large: true
    create: 'var deadline = new Deadline(); var other = new Deadline(); IntFunction<Callable<String>> needs = millis -> () -> { try { Thread.sleep(millis); } catch (InterruptedException e) { print("stopped"); } return "" + millis; }; var slow = needs.apply(100); Callable<String> stubborn = () -> { pause(1000); Thread.interrupted(); pause(1000); return "old"; }'
    threads:
      T1: print("" + deadline.call(needs.apply(10), 50)); print("" + deadline.call(slow, 200)); print("" + deadline.call(slow, 20)); print("" + deadline.call(slow, 20)); print("" + deadline.call(needs.apply(10), 50))
      T2: pause(30); print("later")
    prints: Optional\[10\] later Optional\[100\] (stopped Optional.empty|Optional.empty stopped) (stopped Optional.empty|Optional.empty stopped) Optional\[10\]
  - about: The deadline is 1,550 ms. T1's task takes 10 ms less, and T2's takes 20 ms more. T3 checks after 1,560 ms.
    except: [python, go]
    large: true
    create: 'var deadline = new Deadline(); var other = new Deadline(); IntFunction<Callable<String>> needs = millis -> () -> { try { Thread.sleep(millis); } catch (InterruptedException e) { print("stopped"); } return "" + millis; }; var slow = needs.apply(100); Callable<String> stubborn = () -> { pause(1000); Thread.interrupted(); pause(1000); return "old"; }'
    threads:
      T1: print("" + deadline.call(needs.apply(1540), 1550))
      T2: print("" + deadline.call(needs.apply(1570), 1550))
      T3: pause(1560); print("later")
    prints: Optional\[1540\] (stopped Optional.empty|Optional.empty stopped) later
  - about: The deadline is 0 ms, and the task takes 100 ms. T2 checks after 5 ms.
    promise:
      'missing: call gives up': With a deadline of 0 ms, don't wait at all.
    except: [python, go]
    large: true
    create: 'var deadline = new Deadline(); var other = new Deadline(); IntFunction<Callable<String>> needs = millis -> () -> { try { Thread.sleep(millis); } catch (InterruptedException e) { print("stopped"); } return "" + millis; }; var slow = needs.apply(100); Callable<String> stubborn = () -> { pause(1000); Thread.interrupted(); pause(1000); return "old"; }'
    threads:
      T1: print("" + deadline.call(slow, 0))
      T2: pause(5); print("later")
    prints: (Optional.empty|(stopped Optional.empty|Optional.empty stopped)) later
  - about: A task takes 70 seconds with a deadline of 80. The next one takes 100 ms with a deadline of 50 days.
    except: [python, go]
    large: true
    create: 'var deadline = new Deadline(); var other = new Deadline(); IntFunction<Callable<String>> needs = millis -> () -> { try { Thread.sleep(millis); } catch (InterruptedException e) { print("stopped"); } return "" + millis; }; var slow = needs.apply(100); Callable<String> stubborn = () -> { pause(1000); Thread.interrupted(); pause(1000); return "old"; }'
    threads:
      T: print("" + deadline.call(needs.apply(70000), 80000)); print("" + deadline.call(slow, 4294967300L))
    prints: Optional\[70000\] Optional\[100\]
  - about: A late task can't be canceled. It ends while the same thread waits for its next task.
    except: [python, go]
    large: true
    create: 'var deadline = new Deadline(); var other = new Deadline(); IntFunction<Callable<String>> needs = millis -> () -> { try { Thread.sleep(millis); } catch (InterruptedException e) { print("stopped"); } return "" + millis; }; var slow = needs.apply(100); Callable<String> stubborn = () -> { pause(1000); Thread.interrupted(); pause(1000); return "old"; }'
    threads:
      T: print("" + deadline.call(stubborn, 5)); print("" + deadline.call(needs.apply(2100), 3000)); print("" + deadline.call(() -> "new", 5))
    prints: Optional.empty Optional\[2100\] Optional\[new\]
  - about: 300 tasks keep running past their deadlines. The next one doesn't wait for them.
    promise: Many threads call the method at once. Their tasks don't wait for each other.
    except: [python, go]
    large: true
    create: 'var deadline = new Deadline(); var other = new Deadline(); IntFunction<Callable<String>> needs = millis -> () -> { try { Thread.sleep(millis); } catch (InterruptedException e) { print("stopped"); } return "" + millis; }; var slow = needs.apply(100); Callable<String> stubborn = () -> { pause(1000); Thread.interrupted(); pause(1000); return "old"; }'
    threads:
      T: repeat(300, i -> deadline.call(stubborn, 1)); print("" + deadline.call(() -> "fast", 5))
    prints: Optional\[fast\]
  - about: A task calls the method again, and so on, until 70 calls wait at once.
    promise: Many threads call the method at once. Their tasks don't wait for each other.
    except: [python, go]
    large: true
    create: 'var deadline = new Deadline(); var tasks = new ArrayList<Callable<String>>(); tasks.add(() -> { pause(2); return "A"; }); repeat(70, i -> tasks.add(() -> deadline.call(tasks.get(i), 5000).orElse("late")))'
    threads:
      T: print(tasks.getLast().call())
    prints: A
  - about: Tasks finish immediately, maybe before the caller waits. One result is an empty string.
    except: [python, go]
    create: 'var deadline = new Deadline(); var other = new Deadline(); IntFunction<Callable<String>> needs = millis -> () -> { try { Thread.sleep(millis); } catch (InterruptedException e) { print("stopped"); } return "" + millis; }; var slow = needs.apply(100); Callable<String> stubborn = () -> { pause(1000); Thread.interrupted(); pause(1000); return "old"; }'
    threads:
      T: print("" + deadline.call(() -> "", 5)); print("" + deadline.call(() -> "A", 5))
    prints: Optional\[\] Optional\[A\]
  - about: Two threads each call a task. It finishes immediately, or it's late.
    except: [python, go]
    create: 'var deadline = new Deadline(); Callable<String> slow = () -> { Thread.sleep(10); return "slow"; }'
    pick: 2
    threads:
      A: deadline.call(() -> "A", 5)
      B: deadline.call(() -> "B", 5)
      Late: deadline.call(slow, 5)
  - about: T1's task fails. That doesn't affect T2's task, or T1's next one. T3 checks after 40 ms.
    except: [python, go]
    large: true
    create: 'var deadline = new Deadline(); Runnable failing = () -> { try { deadline.call(() -> { pause(2); throw new IllegalStateException(); }, 10); } catch (Exception e) {} }'
    threads:
      T1: failing.run(); print("" + deadline.call(() -> "A", 5))
      T2: 'print("" + deadline.call(() -> { Thread.sleep(25); return "B"; }, 50))'
      T3: pause(40); print("later")
    prints: Optional\[A\] Optional\[B\] later
