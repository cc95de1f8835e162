programs:
  - about: T1 and T2 put keys in different stripes. T2's key is negative.
    create: numbers := NewStripedMap(2)
    threads:
      T1: numbers.Put(2, "A")
      T2: numbers.Put(-1, "B")
    afterwards: numbers.Get(2); numbers.Get(-1); numbers.Size()
  - about: T1 and T2 create a value for the same key.
    promise:
      returns: Atomicity
    create: numbers := NewStripedMap(2)
    threads:
      T1: 'numbers.GetOrCreate(1, func() string { return "A" })'
      T2: 'numbers.GetOrCreate(1, func() string { return "B" })'
    afterwards: numbers.Get(1)
  - about: The map has key 1. T1 adds key 2 and removes key 1, so it's never empty.
    create: numbers := NewStripedMap(2); numbers.Put(1, "A")
    threads:
      T1: numbers.Put(2, "B"); numbers.Remove(1)
      T2: numbers.Size()
  - about: T1 and T2 create values for different stripes. They wait for each other.
    promise:
      hangs: Stripes
    create: numbers := NewStripedMap(2); both := newMeeting(2)
    threads:
      T1: 'numbers.GetOrCreate(1, func() string { both.Wait(); return "A" }); print("done")'
      T2: 'numbers.GetOrCreate(2, func() string { both.Wait(); return "B" }); print("done")'
    prints: done done
  - about: One goroutine uses the map.
    create: numbers := NewStripedMap(3)
    threads:
      T: 'numbers.Put(1, "A"); numbers.Put(1, "B"); numbers.Put(-1, "C"); numbers.Put(4, "D"); numbers.Get(1); numbers.Get(-1); numbers.Get(4); numbers.Remove(1); numbers.Remove(-1); numbers.Size(); numbers.GetOrCreate(1, func() string { return "E" })'
  - about: T1 and T2 put the same key.
    create: numbers := NewStripedMap(2)
    threads:
      T1: numbers.Put(1, "A")
      T2: numbers.Put(1, "B")
    afterwards: numbers.Size()
  - about: The map has three stripes and one key. T1 removes the key, and adds one in another stripe.
    create: numbers := NewStripedMap(3); numbers.Put(3, "A")
    threads:
      T1: numbers.Remove(3); numbers.Put(2, "B")
      T2: numbers.Size()
  - about: The map is empty. Two goroutines use key 1.
    create: numbers := NewStripedMap(2)
    pick: 2
    threads:
      Put: numbers.Put(1, "B")
      Create: 'numbers.GetOrCreate(1, func() string { return "C" })'
      Remove: numbers.Remove(1); numbers.Size()
      Get: numbers.Get(1); numbers.Size()
    afterwards: numbers.Get(1); numbers.Size()
  - about: The map has key 1, and two goroutines use it.
    create: numbers := NewStripedMap(2); numbers.Put(1, "A")
    pick: 2
    threads:
      Put: numbers.Put(1, "B")
      Create: 'numbers.GetOrCreate(1, func() string { return "C" })'
      Remove: numbers.Remove(1); numbers.Size()
      Get: numbers.Get(1); numbers.Size()
    afterwards: numbers.Get(1); numbers.Size()
  - about: The map has keys 1 and 2. Two goroutines add and remove keys.
    create: numbers := NewStripedMap(2); numbers.Put(1, "A"); numbers.Put(2, "B")
    pick: 2
    threads:
      Put: numbers.Put(3, "C")
      Create 4: 'numbers.GetOrCreate(4, func() string { return "D" })'
      Remove 1: numbers.Remove(1)
      Remove 2: numbers.Remove(2)
    afterwards: numbers.Get(1); numbers.Get(3); numbers.Get(4); numbers.Size()
  - about: The map is empty. Two goroutines each create a value.
    create: numbers := NewStripedMap(2)
    pick: 2
    threads:
      Create 1: 'numbers.GetOrCreate(1, func() string { return "A" })'
      Create 2: 'numbers.GetOrCreate(2, func() string { return "B" })'
      Create 3: 'numbers.GetOrCreate(3, func() string { return "C" })'
    afterwards: numbers.Get(1); numbers.Get(3); numbers.Size()
  - about: The map has key 2. T1 adds key 1 and removes key 2, so it's never empty.
    create: numbers := NewStripedMap(2); numbers.Put(2, "A")
    threads:
      T1: 'numbers.GetOrCreate(1, func() string { return "B" }); numbers.Remove(2)'
      T2: numbers.Size()
    afterwards: numbers.Size()
  - about: There is one stripe. One goroutine uses the key 0, a large key, and empty strings.
    create: numbers := NewStripedMap(1)
    threads:
      T: 'numbers.Put(0, ""); numbers.Put(1000, "A"); numbers.Get(0); numbers.Get(1000); numbers.Remove(0); numbers.Remove(1000); numbers.Size(); numbers.GetOrCreate(0, func() string { return "V" }); numbers.GetOrCreate(1000, func() string { return "" })'
  - about: Three goroutines create values for three different stripes. They wait for each other.
    promise:
      hangs: Stripes
    large: true
    create: numbers := NewStripedMap(3); all := newMeeting(3)
    threads:
      T1: 'numbers.GetOrCreate(3, func() string { all.Wait(); return "A" }); print("done")'
      T2: 'numbers.GetOrCreate(65536, func() string { all.Wait(); return "A" }); print("done")'
      T3: 'numbers.GetOrCreate(5, func() string { all.Wait(); return "A" }); print("done")'
    prints: done done done
  - about: There are 100 stripes. Six goroutines create values for different stripes, and wait for each other.
    promise:
      hangs: Stripes
    large: true
    create: numbers := NewStripedMap(100); all := newMeeting(6)
    threads:
      T1: 'numbers.GetOrCreate(0, func() string { all.Wait(); return "A" }); print("done")'
      T2: 'numbers.GetOrCreate(1, func() string { all.Wait(); return "A" }); print("done")'
      T3: 'numbers.GetOrCreate(16, func() string { all.Wait(); return "A" }); print("done")'
      T4: 'numbers.GetOrCreate(32, func() string { all.Wait(); return "A" }); print("done")'
      T5: 'numbers.GetOrCreate(64, func() string { all.Wait(); return "A" }); print("done")'
      T6: 'numbers.GetOrCreate(150, func() string { all.Wait(); return "A" }); print("done")'
    prints: 'done( done){5}'
  - about: T1 creates key 1, which blocks until T3 is done with the other stripe. T2 uses T1's stripe.
    promise:
      hangs: Stripes
    large: true
    create: numbers := NewStripedMap(2); both := newMeeting(2)
    threads:
      T1: 'numbers.GetOrCreate(1, func() string { both.Wait(); both.Wait(); return "A" })'
      T2: pause(1); numbers.Put(3, "B")
      T3: 'both.Wait(); pause(2); numbers.Get(2); numbers.GetOrCreate(2, func() string { return "C" }); numbers.Remove(2); repeat(70, func(i int) { numbers.Put(2 * i + 2, "D") }); both.Wait(); print("done")'
    prints: done
  - about: T1 creates key 2, which blocks until T3 is done with the other stripe. T2 uses T1's stripe.
    promise:
      hangs: Stripes
    large: true
    create: numbers := NewStripedMap(2); both := newMeeting(2)
    threads:
      T1: 'numbers.GetOrCreate(2, func() string { both.Wait(); both.Wait(); return "A" })'
      T2: pause(1); numbers.Put(4, "B")
      T3: 'both.Wait(); pause(2); numbers.Get(1); numbers.GetOrCreate(1, func() string { return "C" }); numbers.Remove(1); repeat(70, func(i int) { numbers.Put(2 * i + 1, "D") }); both.Wait(); print("done")'
    prints: done
  - about: T1 takes a minute to create key 1. Meanwhile, T2 creates the same key, and T3 asks for the size.
    large: true
    create: numbers := NewStripedMap(2); numbers.Put(3, "C")
    threads:
      T1: 'numbers.GetOrCreate(1, func() string { pause(60000); return "A" })'
      T2: 'pause(1); numbers.GetOrCreate(1, func() string { return "B" })'
      T3: pause(2); numbers.Size()
    afterwards: numbers.Get(1); numbers.Size()
  - about: The key already exists, so nobody calls create.
    promise: Only call create if the key is missing.
    large: true
    create: numbers := NewStripedMap(2); numbers.Put(1, "A")
    threads:
      T: 'numbers.GetOrCreate(1, func() string { print("created"); return "B" }); print("done")'
    prints: done
  - about: There are two maps.
    promise: No shared state
    large: true
    create: numbers := NewStripedMap(2); other := NewStripedMap(3)
    threads:
      T: numbers.Put(1, "A"); other.Get(1); other.Size(); other.Put(1, "B"); other.Remove(1); numbers.Get(1); numbers.Size()
  - about: T1 creates a value in one map, which blocks until T2 is done with another map.
    promise: No shared state
    large: true
    create: numbers := NewStripedMap(2); other := NewStripedMap(2); both := newMeeting(2)
    threads:
      T1: 'numbers.GetOrCreate(1, func() string { both.Wait(); both.Wait(); return "A" })'
      T2: both.Wait(); other.Put(1, "B"); other.Size(); both.Wait(); print("done")
    prints: done
  - about: One goroutine puts 1,100 keys, and removes all but the last one.
    large: true
    create: numbers := NewStripedMap(5)
    threads:
      T: 'repeat(1100, func(i int) { numbers.Put(i - 550, "A") }); print(fmt.Sprint(numbers.Size())); repeat(1099, func(i int) { numbers.Remove(i - 550) }); print(fmt.Sprint(numbers.Size())); print(fmt.Sprint(numbers.Get(549)))'
    prints: 1100 1 A ?true
  - about: One goroutine uses the smallest and the largest key.
    large: true
    create: numbers := NewStripedMap(3)
    threads:
      T: numbers.Put(-9223372036854775808, "A"); numbers.Put(9223372036854775807, "B"); numbers.Get(0); numbers.Get(-9223372036854775808); numbers.Size()
  - about: T1 fails to create key 1. Then T2 creates it.
    promise: If create fails, the caller gets its exception, and the map stays as it was.
    large: true
    create: 'numbers := NewStripedMap(2); both := newMeeting(2); failing := func() { defer func() { if recover() != nil { print("failed") } }(); numbers.GetOrCreate(1, func() string { panic("failed") }) }'
    threads:
      T1: failing(); both.Wait()
      T2: 'both.Wait(); print(fmt.Sprint(numbers.Size())); print(numbers.GetOrCreate(1, func() string { return "B" })); print(fmt.Sprint(numbers.Size()))'
    prints: failed 0 B 1
