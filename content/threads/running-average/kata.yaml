name: Running Average
aliases: [two fields one invariant]
difficulty: easy
topics: [atomicity, visibility]
minutes: 10
class: Average
promises:
  race: Data races
  hangs: Progress
  Lost update: Completeness | Consistency
  otherwise: Consistency
words:
  '.*': get returns $0
hints:
  - Add 4, then 8. What could a reader see halfway through the second call?
  - The sum and count must change together and be read together.
  - Use one lock in both methods, and make sure that the sum can hold more than 32 bits.
programs:
  - about: T1 adds 4 and 8. T2 asks for the average.
    create: var average = new Average()
    threads:
      T1: average.add(4); average.add(8)
      T2: average.get()
  - about: Two threads add a number each.
    promise:
      returns: Completeness | Consistency
    create: var average = new Average()
    threads:
      T1: average.add(4)
      T2: average.add(8)
    afterwards: average.get()
  - about: Three threads add a number each.
    promise:
      returns: Completeness | Consistency
    create: var average = new Average()
    threads:
      T1: average.add(6)
      T2: average.add(12)
      T3: average.add(36)
    afterwards: average.get()
  - about: Two threads add a number each, and ask for the average.
    create: var average = new Average()
    threads:
      T1: average.add(4); average.get()
      T2: average.add(8); average.get()
    afterwards: average.get()
  - about: Three threads call add or get at the same time.
    create: var average = new Average()
    pick: 3
    threads:
      Small: average.add(12)
      Large: average.add(48)
      Get: average.get()
    afterwards: average.get()
  - about: Two threads make several calls each.
    create: var average = new Average()
    pick: 2
    threads:
      AddGet: average.add(48); average.get(); average.add(0)
      Add: average.add(60); average.add(240)
      Get: average.get(); average.get()
    afterwards: average.get()
  - about: One thread adds small numbers, including 0 and a duplicate.
    promise: Returns the average of all response times, or 0 if there are none.
    large: true
    create: var average = new Average()
    threads:
      T: average.get(); average.add(0); average.get(); average.add(3); average.get(); average.add(3); average.get(); average.add(1); average.get(); average.get()
  - about: The response times are close to an hour.
    promise: Returns the average of all response times, or 0 if there are none.
    large: true
    create: var average = new Average()
    threads:
      T: average.add(3600000); average.get(); average.add(3599999); average.get(); average.add(3599997); average.get(); average.add(1); average.get()
  - about: There are two averages.
    promise: No shared state
    large: true
    create: var average = new Average(); var other = new Average()
    threads:
      T: average.add(4); other.get(); other.add(8); average.get(); other.get()
  - about: Ten seconds pass between two response times.
    promise: Returns the average of all response times, or 0 if there are none.
    large: true
    create: var average = new Average()
    threads:
      T: average.add(4); average.get(); pause(10000); average.get(); average.add(8); average.get()
  - about: One thread adds 1,000, followed by 1,099 ones.
    promise:
      returns: Completeness | Consistency
    except: [go]
    large: true
    create: var average = new Average()
    threads:
      T: average.add(1000); repeat(1099, i -> average.add(1)); print("" + average.get())
    prints: 1\.90818181\d*
  - about: Twenty threads add a number each.
    promise:
      returns: Completeness | Consistency
    except: [go]
    large: true
    create: var average = new Average()
    threads:
      T1: average.add(100)
      T2: average.add(1)
      T3: average.add(1)
      T4: average.add(1)
      T5: average.add(1)
      T6: average.add(1)
      T7: average.add(1)
      T8: average.add(1)
      T9: average.add(1)
      T10: average.add(1)
      T11: average.add(1)
      T12: average.add(1)
      T13: average.add(1)
      T14: average.add(1)
      T15: average.add(1)
      T16: average.add(1)
      T17: average.add(1)
      T18: average.add(1)
      T19: average.add(1)
      T20: average.add(2)
    afterwards: print("" + average.get())
    prints: (6(\.0|\.00000\d*)?|5\.99999\d*)
  - about: One thread adds 0, and then 1,200 response times of an hour. Their sum needs more than 32 bits.
    promise: Returns the average of all response times, or 0 if there are none.
    except: [python, go]
    large: true
    create: var average = new Average()
    threads:
      T: average.add(0); repeat(1200, i -> average.add(3600000)); print("" + average.get())
    prints: 3597002\.4979\d*
