name: Semaphore
aliases: [counting semaphore, permits]
difficulty: easy
topics: [condition-variables, locks]
minutes: 15
class: Permits
promises:
  race: Data races
  hangs + tryAcquire(: Takes a permit and returns true, or returns false if there is none. Never waits for one.
  hangs: Progress
  returns false: Takes a permit and returns true, or returns false if there is none.
  otherwise: Limit
words:
  'acquired|in': a thread gets a permit
  out: a thread gives its permit back
  releases: permits are released
  '.*': tryAcquire returns $0
hints:
  - Two threads wait, and another releases twice. Do both wake up?
  - Someone else can take the permit before a woken thread runs.
  - Use a count, a lock and a condition. Wait in a loop, and signal on every release.
programs:
  - about: There's one permit. Both threads need it.
    create: var permits = new Permits(1)
    threads:
      T1: permits.acquire(); permits.release()
      T2: permits.acquire(); permits.release()
  - about: T1 and T2 wait. T3 releases two permits.
    create: var permits = new Permits(0)
    threads:
      T1: permits.acquire()
      T2: permits.acquire()
      T3: permits.release(); permits.release()
  - about: T1 waits for a permit. T3 releases one, and T2 may take it first.
    create: var permits = new Permits(0)
    threads:
      T1: permits.acquire()
      T2: permits.tryAcquire()
      T3: permits.release()
  - about: One thread uses two permits, and releases more.
    create: var permits = new Permits(2)
    threads:
      T: permits.acquire(); permits.tryAcquire(); permits.tryAcquire(); permits.release()
  - about: T1 and T2 wait. T3 and T4 release one permit each.
    except: [java, python]
    create: var permits = new Permits(0)
    threads:
      T1: permits.acquire()
      T2: permits.acquire()
      T3: permits.release()
      T4: permits.release()
    afterwards: permits.tryAcquire()
  - about: One thread starts without a permit.
    large: true
    create: var permits = new Permits(0)
    threads:
      T: permits.tryAcquire(); permits.release(); permits.release(); permits.release(); permits.acquire(); permits.tryAcquire(); permits.tryAcquire(); permits.tryAcquire(); permits.release(); permits.acquire(); permits.acquire()
  - about: One thread uses two semaphores.
    promise: No shared state
    large: true
    create: var permits = new Permits(1); var other = new Permits(0)
    threads:
      T: other.tryAcquire(); permits.tryAcquire(); other.release(); permits.tryAcquire(); permits.release(); other.acquire(); other.tryAcquire(); permits.tryAcquire()
  - about: There are no permits. Three threads use the semaphore.
    create: var permits = new Permits(0)
    pick: 3
    threads:
      Acquire: permits.acquire()
      Try: permits.tryAcquire()
      Release: permits.release()
    afterwards: permits.tryAcquire(); permits.tryAcquire(); permits.tryAcquire()
  - about: There's one permit. Two threads use the semaphore.
    create: var permits = new Permits(1)
    pick: 2
    threads:
      Acquire: permits.acquire()
      Try: permits.tryAcquire()
      Release: permits.release()
    afterwards: permits.tryAcquire(); permits.tryAcquire(); permits.tryAcquire(); permits.tryAcquire()
  - about: There are two permits. Two threads use the semaphore.
    create: var permits = new Permits(2)
    pick: 2
    threads:
      Acquire: permits.acquire()
      Try: permits.tryAcquire()
      Release: permits.release()
    afterwards: permits.tryAcquire(); permits.tryAcquire(); permits.tryAcquire(); permits.tryAcquire()
  - about: There's one permit. Two threads make two calls each.
    create: var permits = new Permits(1)
    pick: 2
    threads:
      Acquire: permits.acquire(); permits.release()
      Release: permits.release(); permits.tryAcquire()
    afterwards: permits.tryAcquire(); permits.tryAcquire()
  - about: T1 waits and is interrupted. Then T2 releases a permit and tries to take two.
    promise: Interrupts
    large: true
    create: var permits = new Permits(0)
    threads:
      T1: permits.acquire()
      T2: pause(1); interrupt("T1"); pause(1); permits.release(); permits.tryAcquire(); permits.tryAcquire()
  - about: T1 waits and is interrupted. Then T2 releases a permit and acquires it.
    promise: Interrupts
    large: true
    create: var permits = new Permits(0)
    threads:
      T1: permits.acquire()
      T2: pause(1); interrupt("T1"); pause(1); permits.release(); permits.acquire()
  - about: T1 and T2 wait. T3 releases a permit and immediately interrupts T1.
    promise: Interrupts
    large: true
    create: var permits = new Permits(0)
    threads:
      T1: permits.acquire()
      T2: pause(1); permits.acquire()
      T3: pause(2); permits.release(); interrupt("T1")
  - about: T1 and T2 wait. T3 interrupts T1 and immediately releases a permit.
    promise: Interrupts
    large: true
    create: var permits = new Permits(0)
    threads:
      T1: permits.acquire()
      T2: pause(1); permits.acquire()
      T3: pause(2); interrupt("T1"); permits.release()
  - about: T1 waits twice, and T2 releases a permit each time. Afterward, a thread releases one more and tries to take two.
    large: true
    create: var permits = new Permits(0)
    threads:
      T1: permits.acquire(); permits.acquire()
      T2: pause(1); permits.release(); pause(1); permits.release()
    afterwards: permits.release(); permits.tryAcquire(); permits.tryAcquire()
  - about: T1 waits 100 seconds for a permit.
    large: true
    create: var permits = new Permits(0)
    threads:
      T1: permits.acquire(); print("acquired")
      T2: pause(100000); print("releases"); permits.release()
    prints: releases acquired
  - about: Twenty threads wait. Then R releases twenty permits.
    large: true
    create: var permits = new Permits(0)
    threads:
      T1: permits.acquire(); print("acquired")
      T2: permits.acquire(); print("acquired")
      T3: permits.acquire(); print("acquired")
      T4: permits.acquire(); print("acquired")
      T5: permits.acquire(); print("acquired")
      T6: permits.acquire(); print("acquired")
      T7: permits.acquire(); print("acquired")
      T8: permits.acquire(); print("acquired")
      T9: permits.acquire(); print("acquired")
      T10: permits.acquire(); print("acquired")
      T11: permits.acquire(); print("acquired")
      T12: permits.acquire(); print("acquired")
      T13: permits.acquire(); print("acquired")
      T14: permits.acquire(); print("acquired")
      T15: permits.acquire(); print("acquired")
      T16: permits.acquire(); print("acquired")
      T17: permits.acquire(); print("acquired")
      T18: permits.acquire(); print("acquired")
      T19: permits.acquire(); print("acquired")
      T20: permits.acquire(); print("acquired")
      R: pause(1); print("releases"); repeat(20, i -> permits.release())
    prints: releases( acquired){20}
  - about: Four threads take turns with one permit, five times each.
    large: true
    create: var permits = new Permits(1)
    threads:
      T1: 'repeat(5, i -> { permits.acquire(); print("in"); pause(1); print("out"); permits.release(); })'
      T2: 'repeat(5, i -> { permits.acquire(); print("in"); pause(1); print("out"); permits.release(); })'
      T3: 'repeat(5, i -> { permits.acquire(); print("in"); pause(1); print("out"); permits.release(); })'
      T4: 'repeat(5, i -> { permits.acquire(); print("in"); pause(1); print("out"); permits.release(); })'
    prints: (in out ){19}in out
  - about: One thread releases 1,100 permits and takes one.
    promise: The number of permits has no upper limit.
    large: true
    create: var permits = new Permits(0)
    threads:
      T: repeat(1100, i -> permits.release()); permits.tryAcquire()
  - about: One thread releases 150 permits, takes them all, tries 150 more times, and releases one.
    except: [go]
    large: true
    create: var permits = new Permits(0)
    threads:
      T: repeat(150, i -> permits.release()); repeat(150, i -> permits.acquire()); repeat(150, i -> permits.tryAcquire()); print("" + permits.tryAcquire()); permits.release(); print("" + permits.tryAcquire()); print("" + permits.tryAcquire())
    prints: (?i:false true false)
  - about: There are 65,536 permits.
    promise: The number of permits has no upper limit.
    except: [python]
    large: true
    create: var permits = new Permits(65536)
    threads:
      T: permits.tryAcquire(); permits.acquire()
