programs:
  - about: T1 and T2 ask for the same key. One of them loads it, and both get that value. Then both ask again, and share a second load.
    create: 'flight := NewSingleFlight(); load := func() (string, error) { pause(10); print("load"); return "A", nil }; get := func() { value, _ := flight.Get("key", load); print(value) }'
    threads:
      T1: get(); get()
      T2: get(); get()
    prints: load A A load A A
  - about: T1 and T2 load different keys for 10 ms, at the same time. T3 checks after 15 ms.
    promise: Other keys
    create: 'flight := NewSingleFlight(); load := func() (string, error) { pause(10); print("load"); return "A", nil }'
    threads:
      T1: flight.Get("one", load)
      T2: flight.Get("two", load)
      T3: pause(15); print("later")
    prints: load load later
  - about: The load fails for T1 and T2. T3 arrives later and tries again.
    promise:
      hangs: Failures
      crashes: Failures
      'missing: a load runs': Failures
      'missing: get returns': Failures
    create: 'flight := NewSingleFlight(); fails := func() (string, error) { pause(10); return "", errors.New("timeout") }; works := func() (string, error) { return "B", nil }; get := func(load func() (string, error)) { if value, err := flight.Get("key", load); err != nil { print("failed") } else { print(value) } }'
    threads:
      T1: get(fails)
      T2: get(fails)
      T3: pause(20); get(works)
    prints: failed failed B
  - about: One goroutine asks for two keys, and some loads fail.
    promise: 'This isn''t a cache: once the load is done, the next call loads the value again.'
    create: 'flight := NewSingleFlight(); one := func() (string, error) { return "1", nil }; two := func() (string, error) { return "2", nil }; fails := func() (string, error) { return "", errors.New("timeout") }'
    threads:
      T: flight.Get("A", one); flight.Get("A", two); flight.Get("B", two); flight.Get("A", fails)
  - about: The load fails for T1 and T2, although T2's own load would work. Both retry immediately.
    promise:
      hangs: Failures
      crashes: Failures
      'missing: a load runs': Failures
      'missing: get returns': Failures
    create: |
      flight := NewSingleFlight()
      timeout := errors.New("timeout")
      ask := func(key string, millis int, result string) {
          value, err := flight.Get(key, func() (string, error) {
              pause(millis)
              if result == "error" { return "", timeout }
              print("load")
              return result, nil
          })
          if errors.Is(err, timeout) { value = "failed" } else if err != nil { value = err.Error() }
          print(value)
      }
    threads:
      T1: ask("key", 10, "error"); ask("key", 10, "B")
      T2: pause(1); ask("key", 10, "A"); ask("key", 10, "B")
    prints: failed failed load B B
  - about: T1 loads a key for 100 ms, and T2 waits for it. In the meantime, other keys are loaded, and one load fails. Then T5 asks for T1's key.
    large: true
    create: |
      flight := NewSingleFlight()
      timeout := errors.New("timeout")
      ask := func(key string, millis int, result string) {
          value, err := flight.Get(key, func() (string, error) {
              pause(millis)
              if result == "error" { return "", timeout }
              print("load")
              return result, nil
          })
          if errors.Is(err, timeout) { value = "failed" } else if err != nil { value = err.Error() }
          print(value)
      }
    threads:
      T1: ask("a", 100, "A")
      T2: pause(1); ask("a", 1, "X")
      T3: pause(5); ask("A", 10, "B"); pause(20); ask("", 10, "error")
      T4: pause(7); ask("A", 1, "X"); pause(25); ask("", 1, "X")
      T5: pause(70); ask("a", 1, "X")
    prints: load B B failed failed load A A A
  - about: The load takes more than ten minutes. T2 waits from the start, and T3 arrives shortly before the end.
    large: true
    create: |
      flight := NewSingleFlight()
      timeout := errors.New("timeout")
      ask := func(key string, millis int, result string) {
          value, err := flight.Get(key, func() (string, error) {
              pause(millis)
              if result == "error" { return "", timeout }
              print("load")
              return result, nil
          })
          if errors.Is(err, timeout) { value = "failed" } else if err != nil { value = err.Error() }
          print(value)
      }
    threads:
      T1: ask("key", 610000, "A")
      T2: pause(1); ask("key", 1, "X")
      T3: pause(609000); ask("key", 1, "X")
    prints: load A A A
  - about: Twenty goroutines ask for the same key.
    large: true
    create: |
      flight := NewSingleFlight()
      timeout := errors.New("timeout")
      ask := func(key string, millis int, result string) {
          value, err := flight.Get(key, func() (string, error) {
              pause(millis)
              if result == "error" { return "", timeout }
              print("load")
              return result, nil
          })
          if errors.Is(err, timeout) { value = "failed" } else if err != nil { value = err.Error() }
          print(value)
      }
    threads:
      T1: ask("key", 100, "A")
      T2: ask("key", 100, "A")
      T3: ask("key", 100, "A")
      T4: ask("key", 100, "A")
      T5: ask("key", 100, "A")
      T6: ask("key", 100, "A")
      T7: ask("key", 100, "A")
      T8: ask("key", 100, "A")
      T9: ask("key", 100, "A")
      T10: ask("key", 100, "A")
      T11: ask("key", 100, "A")
      T12: ask("key", 100, "A")
      T13: ask("key", 100, "A")
      T14: ask("key", 100, "A")
      T15: ask("key", 100, "A")
      T16: ask("key", 100, "A")
      T17: ask("key", 100, "A")
      T18: ask("key", 100, "A")
      T19: ask("key", 100, "A")
      T20: ask("key", 100, "A")
    prints: 'load( A){20}'
  - about: Four goroutines ask for the same key, three times each. The second load fails.
    large: true
    create: |
      flight := NewSingleFlight()
      timeout := errors.New("timeout")
      ask := func(key string, millis int, result string) {
          value, err := flight.Get(key, func() (string, error) {
              pause(millis)
              if result == "error" { return "", timeout }
              print("load")
              return result, nil
          })
          if errors.Is(err, timeout) { value = "failed" } else if err != nil { value = err.Error() }
          print(value)
      }
    threads:
      T1: ask("key", 100, "A"); pause(200); ask("key", 10, "error"); pause(200); ask("key", 100, "B")
      T2: ask("key", 100, "A"); pause(200); ask("key", 10, "error"); pause(200); ask("key", 100, "B")
      T3: ask("key", 100, "A"); pause(200); ask("key", 10, "error"); pause(200); ask("key", 100, "B")
      T4: ask("key", 100, "A"); pause(200); ask("key", 10, "error"); pause(200); ask("key", 100, "B")
    prints: 'load( A){4}( failed){4} load( B){4}'
  - about: Three different keys look alike.
    promise: Other keys
    large: true
    create: |
      flight := NewSingleFlight()
      timeout := errors.New("timeout")
      ask := func(key string, millis int, result string) {
          value, err := flight.Get(key, func() (string, error) {
              pause(millis)
              if result == "error" { return "", timeout }
              print("load")
              return result, nil
          })
          if errors.Is(err, timeout) { value = "failed" } else if err != nil { value = err.Error() }
          print(value)
      }
    threads:
      T1: ask("Aa", 80, "A")
      T2: pause(1); ask("BB", 60, "B")
      T3: pause(2); ask("aA", 40, "C")
    prints: load C load B load A
  - about: T1 and T2 share a load that returns an empty string.
    promise: Returns what load returns, even null.
    large: true
    create: |
      flight := NewSingleFlight()
      timeout := errors.New("timeout")
      ask := func(key string, millis int, result string) {
          value, err := flight.Get(key, func() (string, error) {
              pause(millis)
              if result == "error" { return "", timeout }
              print("load")
              return result, nil
          })
          if errors.Is(err, timeout) { value = "failed" } else if err != nil { value = err.Error() }
          print(value)
      }
    threads:
      T1: ask("key", 10, "")
      T2: pause(1); ask("key", 1, "X")
      T3: pause(50); print("later")
    prints: load   later
  - about: Two objects load the same key. They share nothing.
    promise: No shared state
    large: true
    create: 'get := func(flight *SingleFlight, millis int, result string) { value, _ := flight.Get("key", func() (string, error) { pause(millis); return result, nil }); print(value) }; one := NewSingleFlight(); other := NewSingleFlight()'
    threads:
      T1: get(one, 50, "A")
      T2: pause(1); get(other, 10, "B")
    prints: B A
  - about: T1 loads a key, and the load asks for another key. So does that load, and so on, 35 times. Then T2 asks for the first key.
    promise: load may call get for another key.
    large: true
    create: 'flight := NewSingleFlight(); var nested func(int) string; nested = func(key int) string { value, _ := flight.Get(fmt.Sprint(key), func() (string, error) { if key > 0 { return nested(key - 1), nil }; pause(50); return "A", nil }); return value }; ask := func() { value, _ := flight.Get("35", func() (string, error) { return "X", nil }); print(value) }'
    threads:
      T1: print(nested(35))
      T2: pause(10); ask()
    prints: A A
  - about: While T1 loads one key, T2 loads 1,100 other keys. Then T2 asks for T1's key.
    promise: Other keys
    large: true
    create: 'flight := NewSingleFlight(); done := newMeeting(2); get := func(key int, result string) string { value, _ := flight.Get(fmt.Sprint(key), func() (string, error) { if result == "A" { done.Wait(); pause(100) }; return result, nil }); return value }'
    threads:
      T1: print(get(5000, "A"))
      T2: 'pause(1); repeat(1100, func(i int) { get(i, "B") }); done.Wait(); pause(1); print(get(5000, "X"))'
    prints: A A
  - about: T1 and T2 ask for the same key, and both loads finish immediately. T1's load fails.
    promise:
      hangs: Failures
      'missing: a load runs': Failures
      'missing: get returns': Failures
    create: 'flight := NewSingleFlight(); ask := func(result string, failure error) { if value, err := flight.Get("key", func() (string, error) { return result, failure }); err != nil { print("failed") } else { print(value) } }'
    threads:
      T1: ask("", errors.New("timeout"))
      T2: ask("B", nil)
    afterwards: ask("C", nil)
    prints: (failed|B) (failed|B) C
  - about: Two goroutines ask for a key each, and the loads finish immediately.
    create: 'flight := NewSingleFlight(); get := func(key, result string) (string, error) { return flight.Get(key, func() (string, error) { return result, nil }) }'
    pick: 2
    threads:
      A: get("a", "A")
      B: get("b", "B")
    afterwards: get("a", "C"); get("b", "D")
  - about: T3 asks for the key just as T1 and T2's shared load ends, and T1 asks again. Two loads must never overlap.
    create: 'flight := NewSingleFlight(); load := func() (string, error) { print("begin"); pause(10); print("end"); return "A", nil }'
    threads:
      T1: flight.Get("key", load); flight.Get("key", load)
      T2: pause(1); flight.Get("key", load)
      T3: pause(10); flight.Get("key", load)
    prints: begin end( begin end)+
