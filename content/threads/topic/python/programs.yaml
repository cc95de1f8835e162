programs:
  - about: The topic is new, and two threads use it. Subscribers add to a counter when they get a message.
    create: 'topic = Topic(); old = AtomicLong(); fresh = AtomicLong()'
    pick: 2
    threads:
      B: 'topic.subscribe(lambda m: fresh.add_and_get(1))'
      Publish: topic.publish(1)
    afterwards: fresh.set(0); topic.publish(2); old.get(); fresh.get()
  - about: The topic has three subscribers, and two threads use it. Old and new subscribers add to a counter when they get a message.
    create: 'topic = Topic(); old = AtomicLong(); fresh = AtomicLong(); repeat(3, lambda i: topic.subscribe(lambda m: old.add_and_get(i + 1)))'
    pick: 2
    threads:
      B: 'topic.subscribe(lambda m: fresh.add_and_get(1))'
      Publish: topic.publish(1)
    afterwards: fresh.set(0); topic.publish(2); old.get(); fresh.get()
  - about: T1 and T2 each subscribe and then publish. Each subscriber prints only its own thread's message.
    create: topic = Topic()
    threads:
      T1: 'topic.subscribe(lambda m: m == 1 and print("A")); topic.publish(1)'
      T2: 'topic.subscribe(lambda m: m == 2 and print("B")); topic.publish(2)'
    prints: A B|B A
  - about: Two subscribers take 70 seconds each for T1's message. In the meantime, T2 subscribes and publishes a message that takes no time. T3 checks after 100 seconds.
    promise:
      'wrong: T1''s publish': publish calls all subscribers in its own thread and returns after the last one.
      otherwise: Independence
    words:
      done: T1's publish returns
    large: true
    create: 'topic = Topic(); repeat(2, lambda i: topic.subscribe(lambda m: (m == "slow" and pause(70000), print(m))))'
    threads:
      T1: topic.publish("slow"); print("done")
      T2: 'pause(10); topic.subscribe(lambda m: None); topic.publish("fast"); print("returned")'
      T3: pause(100000); print("later")
    prints: fast fast returned slow later slow done
  - about: When A gets 1, it subscribes C and publishes 2. B and C print what they get, but C skips 1.
    promise: A subscriber may call subscribe and publish itself.
    large: true
    create: |
      topic = Topic()
      def a(m):
          if m == 1:
              topic.subscribe(lambda n: n > 1 and print(f"C{n}"))
              topic.publish(2)
      topic.subscribe(a)
      topic.subscribe(lambda m: print(f"B{m}"))
    threads:
      T: topic.publish(1); topic.publish(3)
    prints: (B1 (B2 C2|C2 B2)|(B2 C2|C2 B2) B1) (B3 C3|C3 B3)
  - about: A fails when it gets 1. It still gets the next message, and so does B, which subscribes later.
    promise: If it throws an exception, other subscribers may miss that message, but not any later ones.
    large: true
    create: |
      topic = Topic()
      topic.subscribe(lambda m: (print(f"A{m}"), m == 1 and fail()))
      def failing():
          try:
              topic.publish(1)
          except Exception:
              pass
    threads:
      T: 'failing(); topic.subscribe(lambda m: print(f"B{m}")); topic.publish(2)'
    prints: A1 (A2 B2|B2 A2)
  - about: The subscriber checks that it runs in the publishing thread.
    promise: publish calls all subscribers in its own thread and returns after the last one.
    words:
      '(?i)true': the subscriber runs in the publishing thread
      '.*': the subscriber runs in another thread
    large: true
    create: 'from threading import get_ident; topic = Topic(); topic.subscribe(lambda thread: print(thread == get_ident()))'
    threads:
      T: topic.publish(get_ident())
    prints: True
  - about: One topic has 270 subscribers, and another one gets 270 messages.
    words:
      'True': every subscriber gets every message once
      'False': a subscriber misses a message or gets one twice
    large: true
    create: topic = Topic(); other = Topic(); got = []
    threads:
      T: 'repeat(270, lambda i: topic.subscribe(lambda m: got.append(i))); topic.publish(1); other.subscribe(lambda m: got.append(m)); repeat(270, other.publish); print(sorted(got) == sorted(2 * list(range(270))))'
    prints: True
