name: Publish and Subscribe
aliases: [pub/sub, event bus, observer]
difficulty: medium
topics: [atomicity, deadlock]
minutes: 20
class: Topic
promises:
  race: Data races
  hangs: Independence
  otherwise: Delivery
words:
  '([ABC])(.+)': subscriber $1 gets "$2"
  '[AB]': subscriber $0 gets the message
  'got (.*)': a subscriber gets "$1"
  got: the subscriber gets the message
  'slow|fast': a subscriber finishes the $0 message
  returned: T2's publish returns
  later: the clock is checked
  done: the subscriber finishes
hints:
  - A subscriber takes a minute, and another thread wants to subscribe. What happens?
  - You need a stable list to loop over without keeping others out.
  - Take a snapshot under a lock, or use copy-on-write. Call subscribers outside the lock.
programs:
  - about: A has subscribed. T1 publishes 1 and 2 while T2 subscribes B.
    promise:
      'missing: subscriber A': Delivery | publish calls all subscribers in its own thread and returns after the last one.
    except: [go]
    create: var topic = new Topic<Integer>(); topic.subscribe(m -> print("A" + m))
    threads:
      T1: topic.publish(1); topic.publish(2)
      T2: topic.subscribe(m -> print("B" + m))
    prints: A1 A2|A1 (A2 B2|B2 A2)|(A1 B1|B1 A1) (A2 B2|B2 A2)
  - about: Two threads subscribe at the same time. Then both get a message.
    except: [go]
    create: var topic = new Topic<Integer>()
    threads:
      T1: topic.subscribe(m -> print("got " + m))
      T2: topic.subscribe(m -> print("got " + m))
    afterwards: topic.publish(1)
    prints: got 1 got 1
  - about: While a subscriber handles a message, it waits for T2, which subscribes first.
    except: [go]
    create: var topic = new Topic<Integer>(); var ready = new CompletableFuture<String>(); topic.subscribe(m -> print(ready.join()))
    threads:
      T1: topic.publish(1)
      T2: 'topic.subscribe(m -> {}); ready.complete("done")'
    prints: done
  - about: T1 and T2 publish a message each. There are two subscribers, and A prints what it gets.
    except: [go]
    create: var topic = new Topic<Integer>(); topic.subscribe(m -> print("A" + m)); topic.subscribe(m -> {})
    threads:
      T1: topic.publish(1)
      T2: topic.publish(2)
    prints: A1 A2|A2 A1
  - about: The topic is new, and two threads use it. Subscribers add to a counter when they get a message.
    except: [python, go]
    create: var topic = new Topic<Integer>(); var old = new AtomicLong(); var fresh = new AtomicLong(); IntFunction<Consumer<Integer>> adds = n -> m -> fresh.addAndGet(n)
    pick: 2
    threads:
      B: topic.subscribe(adds.apply(1))
      Publish: topic.publish(1)
    afterwards: fresh.set(0); topic.publish(2); old.get(); fresh.get()
  - about: The topic has one subscriber, and three threads use it. Old and new subscribers add to a counter when they get a message.
    except: [python, go]
    create: var topic = new Topic<Integer>(); var old = new AtomicLong(); var fresh = new AtomicLong(); IntFunction<Consumer<Integer>> adds = n -> m -> fresh.addAndGet(n); repeat(1, i -> topic.subscribe(m -> old.addAndGet(i + 1)))
    pick: 3
    threads:
      B: topic.subscribe(adds.apply(1))
      Publish: topic.publish(1)
    afterwards: fresh.set(0); topic.publish(2); old.get(); fresh.get()
  - about: The topic has three subscribers, and two threads use it. Old and new subscribers add to a counter when they get a message.
    except: [python, go]
    create: var topic = new Topic<Integer>(); var old = new AtomicLong(); var fresh = new AtomicLong(); IntFunction<Consumer<Integer>> adds = n -> m -> fresh.addAndGet(n); repeat(3, i -> topic.subscribe(m -> old.addAndGet(i + 1)))
    pick: 2
    threads:
      B: topic.subscribe(adds.apply(1))
      C: topic.subscribe(adds.apply(10))
      Publish: topic.publish(1)
    afterwards: fresh.set(0); topic.publish(2); old.get(); fresh.get()
  - about: The topic has 16 subscribers, and two threads use it. Old and new subscribers add to a counter when they get a message.
    except: [python, go]
    create: var topic = new Topic<Integer>(); var old = new AtomicLong(); var fresh = new AtomicLong(); IntFunction<Consumer<Integer>> adds = n -> m -> fresh.addAndGet(n); repeat(16, i -> topic.subscribe(m -> old.addAndGet(i + 1)))
    pick: 2
    threads:
      B: topic.subscribe(adds.apply(1))
      Publish: topic.publish(1)
    afterwards: fresh.set(0); topic.publish(2); old.get(); fresh.get()
  - about: T1 and T2 each subscribe and then publish. Each subscriber prints only its own thread's message.
    except: [python, go]
    create: var topic = new Topic<Integer>()
    threads:
      T1: 'topic.subscribe(m -> { if (m == 1) print("A"); }); topic.publish(1)'
      T2: 'topic.subscribe(m -> { if (m == 2) print("B"); }); topic.publish(2)'
    prints: A B|B A
  - about: One thread uses two topics. It publishes a message before anyone has subscribed, an empty message, and a duplicate.
    promise:
      'wrong: subscriber C': No shared state
    except: [go]
    large: true
    create: var topic = new Topic<String>(); var other = new Topic<String>()
    threads:
      T: topic.publish("early"); topic.subscribe(m -> print("A" + m)); other.subscribe(m -> print("C" + m)); topic.publish(""); topic.publish("x"); topic.publish("x"); topic.subscribe(m -> print("B" + m)); other.publish("x"); topic.publish("x")
    prints: A Ax Ax Cx (Ax Bx|Bx Ax)
  - about: Two subscribers take 70 seconds each for T1's message. In the meantime, T2 subscribes and publishes a message that takes no time. T3 checks after 100 seconds.
    promise:
      'wrong: T1''s publish': publish calls all subscribers in its own thread and returns after the last one.
      otherwise: Independence
    words:
      done: T1's publish returns
    except: [python, go]
    large: true
    create: 'var topic = new Topic<String>(); repeat(2, i -> topic.subscribe(m -> { if (m.equals("slow")) pause(70000 + i); print(m); }))'
    threads:
      T1: topic.publish("slow"); print("done")
      T2: 'pause(10); topic.subscribe(m -> {}); topic.publish("fast"); print("returned")'
      T3: pause(100000); print("later")
    prints: fast fast returned slow later slow done
  - about: Twenty threads publish the same message. The subscriber waits until all of them have called it.
    except: [go]
    large: true
    create: 'var topic = new Topic<Integer>(); var all = new Phaser(20); topic.subscribe(m -> { all.arriveAndAwaitAdvance(); print("got"); })'
    threads:
      T1: topic.publish(1)
      T2: topic.publish(1)
      T3: topic.publish(1)
      T4: topic.publish(1)
      T5: topic.publish(1)
      T6: topic.publish(1)
      T7: topic.publish(1)
      T8: topic.publish(1)
      T9: topic.publish(1)
      T10: topic.publish(1)
      T11: topic.publish(1)
      T12: topic.publish(1)
      T13: topic.publish(1)
      T14: topic.publish(1)
      T15: topic.publish(1)
      T16: topic.publish(1)
      T17: topic.publish(1)
      T18: topic.publish(1)
      T19: topic.publish(1)
      T20: topic.publish(1)
    prints: 'got( got){19}'
  - about: When A gets 1, it subscribes C and publishes 2. B and C print what they get, but C skips 1.
    promise: A subscriber may call subscribe and publish itself.
    except: [python, go]
    large: true
    create: 'var topic = new Topic<Integer>(); topic.subscribe(m -> { if (m == 1) { topic.subscribe(n -> { if (n > 1) print("C" + n); }); topic.publish(2); } }); topic.subscribe(m -> print("B" + m))'
    threads:
      T: topic.publish(1); topic.publish(3)
    prints: (B1 (B2 C2|C2 B2)|(B2 C2|C2 B2) B1) (B3 C3|C3 B3)
  - about: A fails when it gets 1. It still gets the next message, and so does B, which subscribes later.
    promise: If it throws an exception, other subscribers may miss that message, but not any later ones.
    except: [python, go]
    large: true
    create: 'var topic = new Topic<Integer>(); topic.subscribe(m -> { print("A" + m); if (m == 1) throw new IllegalStateException(); }); Runnable failing = () -> { try { topic.publish(1); } catch (RuntimeException e) {} }'
    threads:
      T: failing.run(); topic.subscribe(m -> print("B" + m)); topic.publish(2)
    prints: A1 (A2 B2|B2 A2)
  - about: The subscriber checks that it runs in the publishing thread.
    promise: publish calls all subscribers in its own thread and returns after the last one.
    words:
      '(?i)true': the subscriber runs in the publishing thread
      '.*': the subscriber runs in another thread
    except: [python, go]
    large: true
    create: var topic = new Topic<Thread>(); topic.subscribe(thread -> print("" + (thread == Thread.currentThread())))
    threads:
      T: topic.publish(Thread.currentThread())
    prints: true
  - about: One topic has 1,100 subscribers, and another one gets 1,100 messages.
    except: [python, go]
    large: true
    create: var topic = new Topic<Integer>(); var other = new Topic<Integer>(); var sum = new AtomicLong()
    threads:
      T: repeat(1100, i -> topic.subscribe(m -> sum.addAndGet(i + 1))); topic.publish(1); sum.get(); other.subscribe(m -> sum.addAndGet(m + 1)); repeat(1100, i -> other.publish(i)); sum.get()
