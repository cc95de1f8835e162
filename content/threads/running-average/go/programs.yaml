programs:
  - about: One goroutine adds 1,000, followed by 1,099 ones.
    promise:
      returns: Completeness | Consistency
    large: true
    create: average := NewAverage()
    threads:
      T: 'average.Add(1000); repeat(1099, func(i int) { average.Add(1) }); print(fmt.Sprint(average.Get()))'
    prints: 1\.90818181\d*
  - about: Twenty goroutines add a number each.
    promise:
      returns: Completeness | Consistency
    large: true
    create: average := NewAverage()
    threads:
      T1: average.Add(100)
      T2: average.Add(1)
      T3: average.Add(1)
      T4: average.Add(1)
      T5: average.Add(1)
      T6: average.Add(1)
      T7: average.Add(1)
      T8: average.Add(1)
      T9: average.Add(1)
      T10: average.Add(1)
      T11: average.Add(1)
      T12: average.Add(1)
      T13: average.Add(1)
      T14: average.Add(1)
      T15: average.Add(1)
      T16: average.Add(1)
      T17: average.Add(1)
      T18: average.Add(1)
      T19: average.Add(1)
      T20: average.Add(2)
    afterwards: print(fmt.Sprint(average.Get()))
    prints: (6(\.0|\.00000\d*)?|5\.99999\d*)
  - about: One goroutine adds 0, and then 66,000 response times of an hour. Their sum needs more than 32 bits.
    promise: Returns the average of all response times, or 0 if there are none.
    large: true
    create: average := NewAverage()
    threads:
      T: 'average.Add(0); repeat(66000, func(i int) { average.Add(3600000) }); print(fmt.Sprint(average.Get()))'
    prints: 3\.59994545\d*e\+06
