name: Reusable Barrier
aliases: [cyclic barrier, rendezvous]
difficulty: medium
topics: [condition-variables, ordering]
minutes: 20
class: Barrier
promises:
  race: Data races
  hangs + output is wrong: Synchronization
  hangs: Progress
  crashes: Waits until all threads have called this method in the current round.
  otherwise: Synchronization
words:
  '([AB])1': '$1 arrives at the barrier'
  '([AB])2': '$1 passes the first round'
  '([AB])3': '$1 passes the second round'
  '[BCT]': '$0 arrives at the barrier'
  'on': a thread passes the barrier
  'one|two|three|four': a thread passes round $0
  done: all threads finish
hints:
  - Try two threads. What if B arrives for round two before A wakes up from round one?
  - A waiter needs a condition that stays true once its round ends.
  - Keep a round number under a lock. The last arrival advances it and wakes everyone.
programs:
  - about: Two threads meet twice.
    create: var barrier = new Barrier(2)
    threads:
      A: print("A1"); barrier.await(); print("A2"); barrier.await(); print("A3")
      B: print("B1"); barrier.await(); print("B2"); barrier.await(); print("B3")
    prints: (A1 B1|B1 A1) (A2 B2|B2 A2) (A3 B3|B3 A3)
  - about: Three threads meet once.
    create: var barrier = new Barrier(3)
    threads:
      A: barrier.await(); print("on")
      B: barrier.await(); print("on")
      C: pause(1); print("C"); barrier.await(); print("on")
    prints: C on on on
  - about: Three threads meet twice.
    create: var barrier = new Barrier(3)
    threads:
      A: barrier.await(); print("one"); barrier.await(); print("two")
      B: barrier.await(); print("one"); barrier.await(); print("two")
      C: barrier.await(); print("one"); barrier.await(); print("two")
    prints: one one one two two two
  - about: Two threads meet four times.
    promise: Reuse
    create: var barrier = new Barrier(2)
    threads:
      T1: barrier.await(); print("one"); barrier.await(); print("two"); barrier.await(); print("three"); barrier.await(); print("four")
      T2: barrier.await(); print("one"); barrier.await(); print("two"); barrier.await(); print("three"); barrier.await(); print("four")
    prints: one one two two three three four four
  - about: Three threads meet three times. Any of them may be slow in the second round.
    promise: Reuse
    create: var barrier = new Barrier(3)
    pick: 3
    threads:
      Fast: barrier.await(); print("one"); barrier.await(); print("two"); barrier.await(); print("three")
      Slow: barrier.await(); print("one"); pause(1); barrier.await(); print("two"); barrier.await(); print("three")
    prints: one one one two two two three three three
  - about: B arrives 100 seconds after A.
    large: true
    create: var barrier = new Barrier(2)
    threads:
      A: barrier.await(); print("on")
      B: pause(100000); print("B"); barrier.await(); print("on")
    prints: B on on
  - about: Five threads meet six times. Each one works at its own speed.
    promise: Reuse
    words:
      one: a thread arrives for an odd round
      two: a thread arrives for an even round
    large: true
    create: var barrier = new Barrier(5)
    threads:
      T1: 'repeat(3, i -> { pause(1); print("one"); barrier.await(); pause(5); print("two"); barrier.await(); })'
      T2: 'repeat(3, i -> { pause(2); print("one"); barrier.await(); pause(4); print("two"); barrier.await(); })'
      T3: 'repeat(3, i -> { pause(3); print("one"); barrier.await(); pause(3); print("two"); barrier.await(); })'
      T4: 'repeat(3, i -> { pause(4); print("one"); barrier.await(); pause(2); print("two"); barrier.await(); })'
      T5: 'repeat(3, i -> { pause(5); print("one"); barrier.await(); pause(1); print("two"); barrier.await(); })'
    afterwards: print("done")
    prints: ((one ){5}(two ){5}){3}done
  - about: Four threads meet twenty times without a break.
    promise: Reuse
    words:
      one: a thread passes an odd round
      two: a thread passes an even round
    large: true
    create: var barrier = new Barrier(4)
    threads:
      T1: 'repeat(10, i -> { barrier.await(); print("one"); barrier.await(); print("two"); })'
      T2: 'repeat(10, i -> { barrier.await(); print("one"); barrier.await(); print("two"); })'
      T3: 'repeat(10, i -> { barrier.await(); print("one"); barrier.await(); print("two"); })'
      T4: 'repeat(10, i -> { barrier.await(); print("one"); barrier.await(); print("two"); })'
    afterwards: print("done")
    prints: ((one ){4}(two ){4}){10}done
  - about: Two threads meet 260 times.
    promise: Reuse
    words:
      one: a thread passes an odd round
      two: a thread passes an even round
    except: [java, go]
    large: true
    create: var barrier = new Barrier(2)
    threads:
      T1: 'repeat(130, i -> { barrier.await(); print("one"); barrier.await(); print("two"); })'
      T2: 'repeat(130, i -> { barrier.await(); print("one"); barrier.await(); print("two"); })'
    afterwards: print("done")
    prints: (one one two two ){130}done
  - about: Two threads meet 1,100 times.
    promise: Reuse
    words:
      one: a thread passes an odd round
      two: a thread passes an even round
    except: [python]
    large: true
    create: var barrier = new Barrier(2)
    threads:
      T1: 'repeat(550, i -> { barrier.await(); print("one"); barrier.await(); print("two"); })'
      T2: 'repeat(550, i -> { barrier.await(); print("one"); barrier.await(); print("two"); })'
    afterwards: print("done")
    prints: (one one two two ){550}done
  - about: There are two barriers. A waits at one while C and D meet twice at the other. B arrives last.
    promise: No shared state
    large: true
    create: var barrier = new Barrier(2); var other = new Barrier(2)
    threads:
      A: barrier.await(); print("on")
      B: pause(2); print("B"); barrier.await(); print("on")
      C: pause(1); other.await(); other.await()
      D: pause(1); other.await(); other.await()
    prints: B on on
  - about: The barriers are for two and three threads. A and B meet at the first. Then they meet C at the second.
    promise: No shared state
    large: true
    create: var barrier = new Barrier(2); var other = new Barrier(3)
    threads:
      A: barrier.await(); print("one"); other.await(); print("two")
      B: barrier.await(); print("one"); other.await(); print("two")
      C: other.await(); print("two")
    prints: one one two two two
  - about: 130 threads meet twice. T is the last to arrive.
    except: [python, go]
    large: true
    create: 'var barrier = new Barrier(130); Callable<Object> meet = () -> { barrier.await(); print("on"); barrier.await(); return null; }'
    threads:
      T: repeat(129, i -> Thread.startVirtualThread(new FutureTask<>(meet))); pause(1); print("T"); barrier.await(); barrier.await(); print("done")
    prints: T (on ){129}done
