name: Call with a Deadline
aliases: [timeout, cancellation, future cancel]
difficulty: hard
topics: [cancellation, thread-pools]
minutes: 25
class: Deadline
programs:
  - about: T1's task needs 10 ms, but has only 5 ms. T2's task needs 3 ms.
    except: [python, go]
    create: 'var deadline = new Deadline(); Callable<String> slow = () -> { try { Thread.sleep(10); print("finished"); } catch (InterruptedException e) { print("stopped"); } return "slow"; }'
    threads:
      T1: print("" + deadline.call(slow, 5))
      T2: 'print("" + deadline.call(() -> { Thread.sleep(3); return "fast"; }, 5))'
    prints: Optional\[fast\] (stopped Optional.empty|Optional.empty stopped)
  - about: The task ignores its interrupt, and goes on for 10 ms. The caller has to go on after 5 ms.
    except: [python, go]
    create: 'var deadline = new Deadline(); Callable<String> stubborn = () -> { pause(10); Thread.interrupted(); pause(10); print("ended"); return "slow"; }'
    threads:
      T1: print("" + deadline.call(stubborn, 5))
      T2: deadline.call(() -> "fast", 5)
    prints: Optional.empty ended
  - about: Two threads call a task each. Both are in time.
    except: [python, go]
    create: var deadline = new Deadline()
    threads:
      T1: 'deadline.call(() -> { pause(2); return "A"; }, 5)'
      T2: 'deadline.call(() -> { pause(2); return "B"; }, 5)'
  - about: T's first task is late. Its second one is in time.
    except: [python, go]
    create: 'var deadline = new Deadline(); Callable<String> slow = () -> { try { Thread.sleep(10); print("finished"); } catch (InterruptedException e) { print("stopped"); } return "slow"; }'
    threads:
      T: 'print("" + deadline.call(slow, 5)); print("" + deadline.call(() -> { pause(3); return "fast"; }, 5))'
    prints: (stopped Optional.empty|Optional.empty stopped) Optional\[fast\]
  - about: Twelve tasks go on after their deadlines. The next one still has a thread.
    except: [python, go]
    create: 'var deadline = new Deadline(); Callable<String> stubborn = () -> { pause(50); Thread.interrupted(); pause(50); return "slow"; }'
    threads:
      T: deadline.call(stubborn, 1); deadline.call(stubborn, 1); deadline.call(stubborn, 1); deadline.call(stubborn, 1); deadline.call(stubborn, 1); deadline.call(stubborn, 1); deadline.call(stubborn, 1); deadline.call(stubborn, 1); deadline.call(stubborn, 1); deadline.call(stubborn, 1); deadline.call(stubborn, 1); deadline.call(stubborn, 1); print("" + deadline.call(() -> "fast", 5))
    prints: Optional\[fast\]
