name: Read-Write Lock
aliases: [readers and writers, shared lock]
difficulty: hard
topics: [condition-variables, locks]
minutes: 30
class: SharedLock
promises:
  race: Data races
  hangs: Progress
  crashes: Writers | Progress
  otherwise: Writers
words:
  'reads|read': a reader is reading
  write: a writer starts writing
  written: the writer finishes
  done: all threads finish
hints:
  - Two threads read, and a writer waits. Which unlock lets it in?
  - What state tells you whether a reader or a writer may enter?
  - Keep a reader count and a writer flag under one lock. Wait in loops, and wake everyone on unlock.
programs:
  - about: W writes and R reads.
    create: var lock = new SharedLock()
    threads:
      W: lock.lockWrite(); lock.unlockWrite()
      R: lock.lockRead(); lock.unlockRead()
  - about: Two threads write.
    create: var lock = new SharedLock()
    threads:
      W1: lock.lockWrite(); lock.unlockWrite()
      W2: lock.lockWrite(); lock.unlockWrite()
  - about: R1 and R2 read at the same time, and W wants to write.
    create: var lock = new SharedLock()
    threads:
      R1: lock.lockRead(); lock.unlockRead()
      R2: lock.lockRead(); lock.unlockRead()
      W: lock.lockWrite(); lock.unlockWrite()
  - about: W writes for 2 ms. Two readers arrive after 1 ms. Then both read, and neither stops.
    promise:
      hangs: Readers | Progress
    create: var lock = new SharedLock()
    threads:
      W: lock.lockWrite(); pause(2); print("written"); lock.unlockWrite()
      R1: pause(1); lock.lockRead(); print("reads")
      R2: pause(1); lock.lockRead(); print("reads")
    prints: written reads reads
  - about: R reads. W1 and W2 want to write.
    create: var lock = new SharedLock()
    threads:
      R: lock.lockRead(); lock.unlockRead()
      W1: lock.lockWrite(); lock.unlockWrite()
      W2: lock.lockWrite(); lock.unlockWrite()
  - about: Three threads read or write.
    except: [python]
    create: var lock = new SharedLock()
    pick: 3
    threads:
      Read: lock.lockRead(); lock.unlockRead()
      Write: lock.lockWrite(); lock.unlockWrite()
    afterwards: lock.lockWrite(); lock.unlockWrite(); lock.lockRead(); lock.unlockRead()
  - about: Two threads use the lock twice each.
    create: var lock = new SharedLock()
    pick: 2
    threads:
      ReadWrite: lock.lockRead(); lock.unlockRead(); lock.lockWrite(); lock.unlockWrite()
      WriteRead: lock.lockWrite(); lock.unlockWrite(); lock.lockRead(); lock.unlockRead()
  - about: Three threads write once, and then read together.
    create: var lock = new SharedLock(); var all = new Phaser(3)
    pick: 3
    threads:
      T: lock.lockWrite(); lock.unlockWrite(); all.arriveAndAwaitAdvance(); lock.lockRead(); all.arriveAndAwaitAdvance(); lock.unlockRead()
    afterwards: lock.lockWrite(); lock.unlockWrite(); print("done")
    prints: done
  - about: R1 and R2 read, and W waits. The reader that came first leaves first.
    large: true
    create: var lock = new SharedLock()
    threads:
      R1: lock.lockRead(); pause(3); lock.unlockRead()
      R2: pause(1); lock.lockRead(); pause(4); print("read"); lock.unlockRead()
      W: pause(2); lock.lockWrite(); print("write"); lock.unlockWrite()
    prints: read write
  - about: R1 and R2 read, and W waits. The reader that came first leaves last.
    large: true
    create: var lock = new SharedLock()
    threads:
      R1: lock.lockRead(); pause(5); print("read"); lock.unlockRead()
      R2: pause(1); lock.lockRead(); pause(2); lock.unlockRead()
      W: pause(2); lock.lockWrite(); print("write"); lock.unlockWrite()
    prints: read write
  - about: R1 reads. Then a writer, a reader, another writer and another reader arrive.
    large: true
    create: var lock = new SharedLock()
    threads:
      R1: lock.lockRead(); print("read"); pause(5); print("read"); lock.unlockRead()
      W1: pause(1); lock.lockWrite(); print("write"); pause(7); print("written"); lock.unlockWrite()
      R2: pause(2); lock.lockRead(); print("read"); pause(5); print("read"); lock.unlockRead()
      W2: pause(3); lock.lockWrite(); print("write"); pause(7); print("written"); lock.unlockWrite()
      R3: pause(4); lock.lockRead(); print("read"); pause(5); print("read"); lock.unlockRead()
    prints: (read ?|write written ?)+
  - about: W1 writes. Then two readers and two writers arrive.
    large: true
    create: var lock = new SharedLock()
    threads:
      W1: lock.lockWrite(); print("write"); pause(5); print("written"); lock.unlockWrite()
      R1: pause(1); lock.lockRead(); print("read"); pause(1); print("read"); lock.unlockRead()
      W2: pause(2); lock.lockWrite(); print("write"); pause(5); print("written"); lock.unlockWrite()
      R2: pause(3); lock.lockRead(); print("read"); pause(2); print("read"); lock.unlockRead()
      W3: pause(4); lock.lockWrite(); print("write"); pause(5); print("written"); lock.unlockWrite()
    prints: (read ?|write written ?)+
  - about: Three readers and two writers use the lock eight times each.
    large: true
    create: var lock = new SharedLock()
    threads:
      R1: 'repeat(8, i -> { lock.lockRead(); print("read"); pause(1); print("read"); lock.unlockRead(); pause(2); })'
      R2: 'repeat(8, i -> { lock.lockRead(); print("read"); pause(2); print("read"); lock.unlockRead(); pause(5); })'
      R3: 'repeat(8, i -> { lock.lockRead(); print("read"); pause(3); print("read"); lock.unlockRead(); pause(7); })'
      W1: 'repeat(8, i -> { lock.lockWrite(); print("write"); pause(4); print("written"); lock.unlockWrite(); pause(3); })'
      W2: 'repeat(8, i -> { lock.lockWrite(); print("write"); pause(5); print("written"); lock.unlockWrite(); pause(11); })'
    prints: (read ?|write written ?)+
  - about: Five readers wait for W. Then all of them read at the same time.
    promise:
      Endless + has a barrier: Readers
      hangs: Readers | Progress
    large: true
    create: var lock = new SharedLock(); var all = new Phaser(5)
    threads:
      W: lock.lockWrite(); pause(2); print("written"); lock.unlockWrite()
      R1: pause(1); lock.lockRead(); print("read"); all.arriveAndAwaitAdvance(); lock.unlockRead()
      R2: pause(1); lock.lockRead(); print("read"); all.arriveAndAwaitAdvance(); lock.unlockRead()
      R3: pause(1); lock.lockRead(); print("read"); all.arriveAndAwaitAdvance(); lock.unlockRead()
      R4: pause(1); lock.lockRead(); print("read"); all.arriveAndAwaitAdvance(); lock.unlockRead()
      R5: pause(1); lock.lockRead(); print("read"); all.arriveAndAwaitAdvance(); lock.unlockRead()
    afterwards: lock.lockWrite(); lock.unlockWrite()
    prints: written( read){5}
  - about: R reads for 100 seconds, and W waits.
    large: true
    create: var lock = new SharedLock()
    threads:
      R: lock.lockRead(); pause(100000); print("read"); lock.unlockRead()
      W: pause(1); lock.lockWrite(); print("write"); lock.unlockWrite()
    prints: read write
  - about: W writes for 100 seconds, and R waits.
    large: true
    create: var lock = new SharedLock()
    threads:
      W: lock.lockWrite(); pause(100000); print("written"); lock.unlockWrite()
      R: pause(1); lock.lockRead(); print("read"); lock.unlockRead()
    prints: written read
  - about: One thread reads and writes 150 times.
    large: true
    create: var lock = new SharedLock()
    threads:
      T: 'repeat(150, i -> { lock.lockRead(); lock.unlockRead(); lock.lockWrite(); lock.unlockWrite(); }); print("done")'
    prints: done
  - about: There are two locks. T1 holds one of them until T2 has used the other.
    promise: No shared state
    large: true
    create: var lock = new SharedLock(); var other = new SharedLock(); var all = new Phaser(2)
    threads:
      T1: lock.lockWrite(); all.arriveAndAwaitAdvance(); all.arriveAndAwaitAdvance(); lock.unlockWrite(); lock.lockRead(); all.arriveAndAwaitAdvance(); all.arriveAndAwaitAdvance(); lock.unlockRead()
      T2: all.arriveAndAwaitAdvance(); other.lockWrite(); other.unlockWrite(); other.lockRead(); other.unlockRead(); all.arriveAndAwaitAdvance(); all.arriveAndAwaitAdvance(); other.lockWrite(); other.unlockWrite(); other.lockRead(); other.unlockRead(); all.arriveAndAwaitAdvance()
    afterwards: print("done")
    prints: done
  - about: W is interrupted while it waits for R1. R2 wants to read, too.
    promise: Interrupts in Java
    except: [python]
    large: true
    create: var lock = new SharedLock()
    threads:
      R1: lock.lockRead(); pause(3); interrupt("W"); pause(1); lock.unlockRead()
      W: pause(1); lock.lockWrite()
      R2: pause(2); lock.lockRead(); lock.unlockRead()
    afterwards: lock.lockRead(); lock.unlockRead(); lock.lockWrite(); lock.unlockWrite()
  - about: R is interrupted while it waits for W1. W2 wants to write, too.
    promise: Interrupts in Java
    except: [python]
    large: true
    create: var lock = new SharedLock()
    threads:
      W1: lock.lockWrite(); pause(3); interrupt("R"); pause(1); lock.unlockWrite()
      R: pause(1); lock.lockRead()
      W2: pause(2); lock.lockWrite(); lock.unlockWrite()
    afterwards: lock.lockRead(); lock.unlockRead(); lock.lockWrite(); lock.unlockWrite()
  - about: W2 is interrupted while it waits for W1. R wants to read, and has to wait for W1, too.
    promise: Interrupts in Java
    except: [python]
    large: true
    create: var lock = new SharedLock()
    threads:
      W1: lock.lockWrite(); pause(3); interrupt("W2"); pause(1); lock.unlockWrite()
      W2: pause(1); lock.lockWrite()
      R: pause(2); lock.lockRead(); lock.unlockRead()
    afterwards: lock.lockWrite(); lock.unlockWrite()
  - about: 130 threads read at the same time. Then T writes.
    promise:
      Endless + has a barrier: Readers
      hangs: Readers | Progress
    except: [python, go]
    large: true
    create: 'var lock = new SharedLock(); var all = new Phaser(131); Callable<Object> read = () -> { lock.lockRead(); all.arriveAndAwaitAdvance(); lock.unlockRead(); return null; }'
    threads:
      T: repeat(130, i -> Thread.startVirtualThread(new FutureTask<>(read))); all.arriveAndAwaitAdvance(); lock.lockWrite(); lock.unlockWrite(); print("done")
    prints: done
