programs:
  - about: A has subscribed. T1 publishes 1 and 2 while T2 subscribes B.
    promise:
      'missing: subscriber A': Delivery | publish calls all subscribers in its own thread and returns after the last one.
    create: 'topic := NewTopic(); topic.Subscribe(func(m string) { print("A" + m) })'
    threads:
      T1: topic.Publish("1"); topic.Publish("2")
      T2: 'topic.Subscribe(func(m string) { print("B" + m) })'
    prints: A1 A2|A1 (A2 B2|B2 A2)|(A1 B1|B1 A1) (A2 B2|B2 A2)
  - about: Two goroutines subscribe at the same time. Then both get a message.
    create: topic := NewTopic()
    threads:
      T1: 'topic.Subscribe(func(m string) { print("got " + m) })'
      T2: 'topic.Subscribe(func(m string) { print("got " + m) })'
    afterwards: topic.Publish("1")
    prints: got 1 got 1
  - about: While a subscriber handles a message, it waits for T2, which subscribes first.
    create: 'topic := NewTopic(); ready := make(chan string); topic.Subscribe(func(string) { print(<-ready) })'
    threads:
      T1: topic.Publish("1")
      T2: 'topic.Subscribe(func(string) {}); ready <- "done"'
    prints: done
  - about: T1 and T2 publish a message each. There are two subscribers, and A prints what it gets.
    create: 'topic := NewTopic(); topic.Subscribe(func(m string) { print("A" + m) }); topic.Subscribe(func(string) {})'
    threads:
      T1: topic.Publish("1")
      T2: topic.Publish("2")
    prints: A1 A2|A2 A1
  - about: The topic is new, and two goroutines use it. Subscribers add to a counter when they get a message.
    create: 'topic := NewTopic(); old := new(atomic.Int64); fresh := new(atomic.Int64)'
    pick: 2
    threads:
      B: 'topic.Subscribe(func(string) { fresh.Add(1) })'
      Publish: topic.Publish("1")
    afterwards: fresh.Store(0); topic.Publish("2"); old.Load(); fresh.Load()
  - about: The topic has one subscriber, and three goroutines use it. Old and new subscribers add to a counter when they get a message.
    create: 'topic := NewTopic(); old := new(atomic.Int64); fresh := new(atomic.Int64); repeat(1, func(i int) { topic.Subscribe(func(string) { old.Add(int64(i + 1)) }) })'
    pick: 3
    threads:
      B: 'topic.Subscribe(func(string) { fresh.Add(1) })'
      Publish: topic.Publish("1")
    afterwards: fresh.Store(0); topic.Publish("2"); old.Load(); fresh.Load()
  - about: The topic has three subscribers, and two goroutines use it. Old and new subscribers add to a counter when they get a message.
    create: 'topic := NewTopic(); old := new(atomic.Int64); fresh := new(atomic.Int64); repeat(3, func(i int) { topic.Subscribe(func(string) { old.Add(int64(i + 1)) }) })'
    pick: 2
    threads:
      B: 'topic.Subscribe(func(string) { fresh.Add(1) })'
      C: 'topic.Subscribe(func(string) { fresh.Add(10) })'
      Publish: topic.Publish("1")
    afterwards: fresh.Store(0); topic.Publish("2"); old.Load(); fresh.Load()
  - about: The topic has 16 subscribers, and two goroutines use it. Old and new subscribers add to a counter when they get a message.
    create: 'topic := NewTopic(); old := new(atomic.Int64); fresh := new(atomic.Int64); repeat(16, func(i int) { topic.Subscribe(func(string) { old.Add(int64(i + 1)) }) })'
    pick: 2
    threads:
      B: 'topic.Subscribe(func(string) { fresh.Add(1) })'
      Publish: topic.Publish("1")
    afterwards: fresh.Store(0); topic.Publish("2"); old.Load(); fresh.Load()
  - about: T1 and T2 each subscribe and then publish. Each subscriber prints only its own goroutine's message.
    create: topic := NewTopic()
    threads:
      T1: 'topic.Subscribe(func(m string) { if m == "A" { print(m) } }); topic.Publish("A")'
      T2: 'topic.Subscribe(func(m string) { if m == "B" { print(m) } }); topic.Publish("B")'
    prints: A B|B A
  - about: One goroutine uses two topics. It publishes a message before anyone has subscribed, an empty message, and a duplicate.
    promise:
      'wrong: subscriber C': No shared state
    large: true
    create: topic := NewTopic(); other := NewTopic()
    threads:
      T: 'topic.Publish("early"); topic.Subscribe(func(m string) { print("A" + m) }); other.Subscribe(func(m string) { print("C" + m) }); topic.Publish(""); topic.Publish("x"); topic.Publish("x"); topic.Subscribe(func(m string) { print("B" + m) }); other.Publish("x"); topic.Publish("x")'
    prints: A Ax Ax Cx (Ax Bx|Bx Ax)
  - about: Two subscribers take 70 seconds each for T1's message. In the meantime, T2 subscribes and publishes a message that takes no time. T3 checks after 100 seconds.
    promise:
      'wrong: T1''s publish': publish calls all subscribers in its own thread and returns after the last one.
      otherwise: Independence
    words:
      done: T1's publish returns
    large: true
    create: 'topic := NewTopic(); repeat(2, func(int) { topic.Subscribe(func(m string) { if m == "slow" { pause(70000) }; print(m) }) })'
    threads:
      T1: topic.Publish("slow"); print("done")
      T2: 'pause(10); topic.Subscribe(func(string) {}); topic.Publish("fast"); print("returned")'
      T3: pause(100000); print("later")
    prints: fast fast returned slow later slow done
  - about: Twenty goroutines publish the same message. The subscriber waits until all of them have called it.
    large: true
    create: 'topic := NewTopic(); all := newMeeting(20); topic.Subscribe(func(string) { all.Wait(); print("got") })'
    threads:
      T1: topic.Publish("1")
      T2: topic.Publish("1")
      T3: topic.Publish("1")
      T4: topic.Publish("1")
      T5: topic.Publish("1")
      T6: topic.Publish("1")
      T7: topic.Publish("1")
      T8: topic.Publish("1")
      T9: topic.Publish("1")
      T10: topic.Publish("1")
      T11: topic.Publish("1")
      T12: topic.Publish("1")
      T13: topic.Publish("1")
      T14: topic.Publish("1")
      T15: topic.Publish("1")
      T16: topic.Publish("1")
      T17: topic.Publish("1")
      T18: topic.Publish("1")
      T19: topic.Publish("1")
      T20: topic.Publish("1")
    prints: 'got( got){19}'
  - about: When A gets 1, it subscribes C and publishes 2. B and C print what they get, but C skips 1.
    promise: A subscriber may call subscribe and publish itself.
    large: true
    create: 'topic := NewTopic(); topic.Subscribe(func(m string) { if m == "1" { topic.Subscribe(func(n string) { if n != "1" { print("C" + n) } }); topic.Publish("2") } }); topic.Subscribe(func(m string) { print("B" + m) })'
    threads:
      T: topic.Publish("1"); topic.Publish("3")
    prints: (B1 (B2 C2|C2 B2)|(B2 C2|C2 B2) B1) (B3 C3|C3 B3)
  - about: A fails when it gets 1. It still gets the next message, and so does B, which subscribes later.
    promise: If it throws an exception, other subscribers may miss that message, but not any later ones.
    large: true
    create: 'topic := NewTopic(); topic.Subscribe(func(m string) { print("A" + m); if m == "1" { panic("failed") } }); failing := func() { defer func() { recover() }(); topic.Publish("1") }'
    threads:
      T: 'failing(); topic.Subscribe(func(m string) { print("B" + m) }); topic.Publish("2")'
    prints: A1 (A2 B2|B2 A2)
  - about: One topic has 1,100 subscribers, and another one gets 1,100 messages.
    large: true
    create: topic := NewTopic(); other := NewTopic(); sum := new(atomic.Int64)
    threads:
      T: 'repeat(1100, func(i int) { topic.Subscribe(func(string) { sum.Add(int64(i + 1)) }) }); topic.Publish("1"); sum.Load(); other.Subscribe(func(string) { sum.Add(1) }); repeat(1100, func(i int) { other.Publish(fmt.Sprint(i)) }); sum.Load()'
