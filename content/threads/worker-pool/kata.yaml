name: Worker Pool
aliases: [thread pool, executor]
difficulty: hard
topics: [thread-pools, condition-variables]
minutes: 35
class: WorkerPool
promises:
  race: Data races
  'wrong: a task starts': Workers
  'wrong: task A starts + missing: task B ends': Workers
  'wrong: task B starts + missing: task A ends': Workers
  'wrong: a task ends + missing: a task starts': Workers
  otherwise: Completeness
words:
  '([AB]) (starts|ends)': task $1 $2
  '[ABC]': task $0 runs
  start: a task starts
  'end|done': a task ends
  last: the long task ends
  closed: close returns
hints:
  - The last task has started, and someone calls `close`. When may it return?
  - An idle worker waits for either a task or shutdown.
  - Use a queue, a closed flag and a condition. Run tasks outside the lock. On close, wake and join all workers.
programs:
  - about: One worker runs two tasks, one after another.
    create: var pool = new WorkerPool(1)
    threads:
      T1: 'pool.submit(() -> { print("A starts"); print("A ends"); })'
      T2: 'pool.submit(() -> { print("B starts"); print("B ends"); })'
    afterwards: pool.close(); print("closed")
    prints: (A starts A ends B starts B ends|B starts B ends A starts A ends) closed
  - about: The first task fails, and the second one still runs.
    promise: Failures
    create: var pool = new WorkerPool(1)
    threads:
      T1: 'pool.submit(() -> { throw new IllegalStateException(); })'
      T2: pool.submit(() -> print("B"))
    afterwards: pool.close(); print("closed")
    prints: B closed
  - about: The only worker is busy until T1 has submitted both tasks, so submit must not wait for it.
    promise:
      hangs + close(: Completeness
      hangs: 'Runs the task in a worker as soon as one is free. Doesn''t wait for it: there''s room for any number of tasks.'
    create: var pool = new WorkerPool(1); var both = new Phaser(2)
    threads:
      T1: 'pool.submit(() -> { both.arriveAndAwaitAdvance(); print("A"); }); pool.submit(() -> print("B")); both.arriveAndAwaitAdvance()'
      T2: pool.submit(() -> print("C"))
    afterwards: pool.close(); print("closed")
    prints: (A|B|C) (A|B|C) (A|B|C) closed
  - about: Two workers run two tasks at the same time. The tasks wait for each other, and for the thread that calls close.
    promise:
      has a barrier: Workers
      hangs + .close(: Completeness
      hangs: Workers | Completeness
    create: var pool = new WorkerPool(2); var all = new Phaser(3)
    threads:
      T1: 'pool.submit(() -> { all.arriveAndAwaitAdvance(); print("done"); })'
      T2: 'pool.submit(() -> { all.arriveAndAwaitAdvance(); print("done"); })'
    afterwards: all.arriveAndAwaitAdvance(); pool.close(); print("closed")
    prints: done done closed
  - about: Nobody submits a task.
    create: var pool = new WorkerPool(2)
    threads:
      T: pool.close(); print("closed")
    prints: closed
  - about: A worker has run a task. Then two tasks need both workers at the same time.
    promise:
      has a barrier: Workers
      hangs: Workers | Completeness
    create: var pool = new WorkerPool(2); var both = new Phaser(2)
    threads:
      T: 'pool.submit(() -> print("A")); pause(1); pool.submit(() -> { both.arriveAndAwaitAdvance(); print("done"); }); pool.submit(() -> { both.arriveAndAwaitAdvance(); print("done"); })'
    afterwards: pool.close(); print("closed")
    prints: A done done closed
  - about: T submits a task and waits for it, twice. Only then does it call close.
    create: var pool = new WorkerPool(1); var all = new Phaser(2)
    threads:
      T: 'pool.submit(() -> { all.arriveAndAwaitAdvance(); }); all.arriveAndAwaitAdvance(); pool.submit(() -> { all.arriveAndAwaitAdvance(); }); all.arriveAndAwaitAdvance(); pool.close(); print("closed")'
    prints: closed
  - about: Two threads each submit a task that fails and one that works.
    promise: Failures
    create: var pool = new WorkerPool(2)
    pick: 2
    threads:
      Fails: 'pool.submit(() -> { throw new IllegalStateException(); }); pool.submit(() -> print("A"))'
    afterwards: pool.close(); print("closed")
    prints: A A closed
  - about: Three threads submit a slow task each, but there are only two workers.
    create: var pool = new WorkerPool(2)
    pick: 3
    threads:
      T: 'pool.submit(() -> { print("start"); pause(10); print("end"); })'
    afterwards: pool.close(); print("closed")
    prints: start (start end|end start) (start end|end start) end closed
  - about: One worker is busy until four later tasks have run. The other worker has to run them.
    promise:
      has a barrier: Workers
      hangs: Workers | Completeness
    large: true
    create: var pool = new WorkerPool(2); var all = new Phaser(2)
    threads:
      T: 'pool.submit(() -> { all.arriveAndAwaitAdvance(); print("last"); }); repeat(3, i -> pool.submit(() -> print("A"))); pool.submit(() -> { print("B"); all.arriveAndAwaitAdvance(); })'
    afterwards: pool.close(); print("closed")
    prints: (A |B )*last (A )*closed
  - about: One worker is busy until two later tasks have run. The other one runs a slow task, and then has to run both.
    promise:
      has a barrier: Workers
      hangs: Workers | Completeness
    large: true
    create: var pool = new WorkerPool(2); var all = new Phaser(2)
    threads:
      T: 'pool.submit(() -> { all.arriveAndAwaitAdvance(); all.arriveAndAwaitAdvance(); all.arriveAndAwaitAdvance(); }); all.arriveAndAwaitAdvance(); pool.submit(() -> { pause(5); }); repeat(2, i -> pool.submit(() -> { all.arriveAndAwaitAdvance(); }))'
    afterwards: pool.close(); print("closed")
    prints: closed
  - about: Three workers are idle. Then three tasks wait for each other and for T, twice.
    promise:
      has a barrier: Workers
      hangs: Workers | Completeness
    large: true
    create: var pool = new WorkerPool(3); var all = new Phaser(4)
    threads:
      T: 'pause(1); repeat(3, i -> pool.submit(() -> { all.arriveAndAwaitAdvance(); })); all.arriveAndAwaitAdvance(); pause(1); repeat(3, i -> pool.submit(() -> { all.arriveAndAwaitAdvance(); })); all.arriveAndAwaitAdvance()'
    afterwards: pool.close(); print("closed")
    prints: closed
  - about: Both workers are busy when T calls close. Two more tasks then need both of them.
    promise:
      has a barrier: Workers
      hangs: Workers | Completeness
    large: true
    create: var pool = new WorkerPool(2); var all = new Phaser(2)
    threads:
      T: 'pool.submit(() -> { pause(1); }); pool.submit(() -> { pause(5); }); repeat(2, i -> pool.submit(() -> { all.arriveAndAwaitAdvance(); print("done"); })); pool.close(); print("closed")'
    prints: done done closed
  - about: Forty workers run forty tasks that wait for each other and for T.
    promise:
      has a barrier: Workers
      hangs: Workers | Completeness
    large: true
    create: var pool = new WorkerPool(40); var all = new Phaser(41)
    threads:
      T: 'repeat(40, i -> pool.submit(() -> { all.arriveAndAwaitAdvance(); })); all.arriveAndAwaitAdvance()'
    afterwards: pool.close(); print("closed")
    prints: closed
  - about: Three workers get ten slow tasks. No more than three may run at the same time.
    large: true
    create: var pool = new WorkerPool(3)
    threads:
      T: 'repeat(10, i -> pool.submit(() -> { print("start"); pause(10); print("end"); })); pool.close(); print("closed")'
    prints: (start (start (start end )*end )*end )+closed
  - about: Twenty tasks fail. Afterward, the pool still has exactly two workers.
    promise: Failures
    large: true
    create: var pool = new WorkerPool(2); var all = new Phaser(3)
    threads:
      T: 'repeat(20, i -> pool.submit(() -> { throw new IllegalStateException(); })); pause(1); repeat(2, i -> pool.submit(() -> { all.arriveAndAwaitAdvance(); })); all.arriveAndAwaitAdvance(); repeat(4, i -> pool.submit(() -> { print("start"); pause(10); print("end"); }))'
    afterwards: pool.close(); print("closed")
    prints: (start (start end )*end )+closed
  - about: Two tasks fail while T waits in close. The tasks after them still run.
    promise: Failures
    large: true
    create: var pool = new WorkerPool(1)
    threads:
      T: 'repeat(2, i -> pool.submit(() -> { pause(1); throw new IllegalStateException(); })); repeat(2, i -> pool.submit(() -> { pause(1); print("A"); })); pool.close(); print("closed")'
    prints: A A closed
  - about: A task throws an Error. The next one still runs.
    promise: Failures
    except: [python, go]
    large: true
    create: var pool = new WorkerPool(1)
    threads:
      T: 'pool.submit(() -> { pause(1); throw new StackOverflowError(); }); pool.submit(() -> print("B"))'
    afterwards: pool.close(); print("closed")
    prints: B closed
  - about: A task interrupts its own thread and fails. The later tasks still run.
    promise: Failures
    except: [python, go]
    large: true
    create: var pool = new WorkerPool(1)
    threads:
      T: 'pool.submit(() -> { Thread.currentThread().interrupt(); throw new IllegalStateException(); }); pool.submit(() -> print("A")); pause(1); pool.submit(() -> print("A"))'
    afterwards: pool.close(); print("closed")
    prints: A A closed
  - about: A task submits another one. Then T calls close.
    large: true
    create: var pool = new WorkerPool(1); var all = new Phaser(2)
    threads:
      T: 'pool.submit(() -> { pool.submit(() -> print("B")); all.arriveAndAwaitAdvance(); }); all.arriveAndAwaitAdvance(); pool.close(); print("closed")'
    prints: B closed
  - about: T submits the same task three times while the worker is busy.
    except: [go]
    large: true
    create: var pool = new WorkerPool(1); Runnable task = () -> print("A")
    threads:
      T: 'pool.submit(() -> { pause(1); }); repeat(3, i -> pool.submit(task))'
    afterwards: pool.close(); print("closed")
    prints: A A A closed
  - about: There are two pools. T closes one while the other is busy, and then keeps using the other.
    promise: No shared state
    large: true
    create: var pool = new WorkerPool(1); var all = new Phaser(2); var other = new WorkerPool(1)
    threads:
      T: 'pool.submit(() -> { all.arriveAndAwaitAdvance(); }); other.submit(() -> print("A")); other.close(); all.arriveAndAwaitAdvance(); pause(1); pool.submit(() -> print("B"))'
    afterwards: pool.close(); print("closed")
    prints: A B closed
  - about: A task takes 100 seconds, and close waits for it and for the next one.
    large: true
    create: var pool = new WorkerPool(1)
    threads:
      T: 'pool.submit(() -> { pause(100000); print("A"); }); pool.submit(() -> print("A")); pool.close(); print("closed")'
    prints: A A closed
  - about: The worker is idle for 100 seconds. Then it gets another task.
    large: true
    create: var pool = new WorkerPool(1); var all = new Phaser(2)
    threads:
      T: 'pool.submit(() -> print("A")); pause(100000); pool.submit(() -> { all.arriveAndAwaitAdvance(); }); all.arriveAndAwaitAdvance()'
    afterwards: pool.close(); print("closed")
    prints: A closed
  - about: The worker is busy until T has submitted 40 more tasks.
    promise:
      hangs + close(: Completeness
      hangs: 'Runs the task in a worker as soon as one is free. Doesn''t wait for it: there''s room for any number of tasks.'
    except: [java, go]
    large: true
    create: var pool = new WorkerPool(1); var all = new Phaser(2)
    threads:
      T: 'pool.submit(() -> { all.arriveAndAwaitAdvance(); }); repeat(40, i -> pool.submit(() -> print("A"))); all.arriveAndAwaitAdvance()'
    afterwards: pool.close(); print("closed")
    prints: (A ){40}closed
  - about: The worker is busy until T has submitted 1,100 more tasks.
    promise:
      hangs + close(: Completeness
      hangs: 'Runs the task in a worker as soon as one is free. Doesn''t wait for it: there''s room for any number of tasks.'
    except: [python]
    large: true
    create: var pool = new WorkerPool(1); var all = new Phaser(2)
    threads:
      T: 'pool.submit(() -> { all.arriveAndAwaitAdvance(); }); repeat(1100, i -> pool.submit(() -> print("A"))); all.arriveAndAwaitAdvance()'
    afterwards: pool.close(); print("closed")
    prints: (A ){550}(A ){550}closed
