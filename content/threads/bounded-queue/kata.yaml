name: Bounded Queue
aliases: [Similar to LeetCode 1188 (Design Bounded Blocking Queue), bounded buffer, producer consumer]
difficulty: medium
topics: [condition-variables, locks]
minutes: 25
class: BoundedQueue
similarTo:
  name: LeetCode 1188
  recognizedBy: [BoundedBlockingQueue, enqueue, dequeue]
  differences:
    - text: The class is BoundedQueue<T>, and holds items of any type. Its methods are put instead of enqueue, and take instead of dequeue.
      except: [python, go]
    - text: The class is BoundedQueue, and holds items of any type. Its methods are put instead of enqueue, and take instead of dequeue.
      except: [java, go]
    - text: The type is BoundedQueue, NewBoundedQueue(capacity) creates it, and it holds strings. Its methods are Put instead of Enqueue, and Take instead of Dequeue.
      except: [java, python]
    - text: You don't need a method for the size, and can't use a built-in blocking queue.
    - text: An interrupted thread must throw InterruptedException, and leave the queue unchanged.
      except: [python, go]
promises:
  race: Data races
  hangs: Progress
  early + take(: put waits while the queue is full, and take waits while it's empty.
  early: Capacity
  'wrong: put returns': Capacity
  otherwise: Order
words:
  put: put returns
  takes: C calls take
  '.*': take returns $0
hints:
  - Two consumers wait, and one item arrives. What if both wake up?
  - Check and change the queue under the same lock. Who has to wake up afterward?
  - Wait on a condition in a loop. Wake everyone, or use separate not-full and not-empty conditions.
programs:
  - about: P puts A and B. C1 and C2 take one item each.
    create: var queue = new BoundedQueue<String>(1)
    threads:
      P: queue.put("A"); queue.put("B")
      C1: queue.take()
      C2: queue.take()
  - about: P1 puts A. P2 puts B. C takes two items.
    create: var queue = new BoundedQueue<String>(1)
    threads:
      P1: queue.put("A")
      P2: queue.put("B")
      C: queue.take(); queue.take()
  - about: There is room for two items. P puts A and B. C1 and C2 take one item each.
    create: var queue = new BoundedQueue<String>(2)
    threads:
      P: queue.put("A"); queue.put("B")
      C1: queue.take()
      C2: queue.take()
  - about: The queue is full and holds A and B. P1 and P2 put one item each, while C takes two.
    create: var queue = new BoundedQueue<String>(2); queue.put("A"); queue.put("B")
    threads:
      P1: queue.put("C")
      P2: queue.put("D")
      C: queue.take(); queue.take()
  - about: C1 waits and is interrupted. P puts A, and C2 takes it.
    promise:
      hangs: Interrupts
      is canceled: Interrupts
      is interrupted: Interrupts
    create: var queue = new BoundedQueue<String>(1)
    threads:
      C1: queue.take()
      T: interrupt("C1")
      P: queue.put("A")
      C2: queue.take()
  - about: One thread uses a queue that holds two items, and is interrupted when it waits.
    promise:
      hangs: Interrupts
      early: Interrupts | put waits while the queue is full, and take waits while it's empty.
      is interrupted: Interrupts
    create: var queue = new BoundedQueue<String>(2)
    threads:
      T: queue.put("A"); queue.put("B"); queue.put("C"); queue.take(); queue.take(); interrupt("T")
  - about: One thread fills and empties a queue that holds three items. One item is an empty string, and another appears twice.
    large: true
    create: var queue = new BoundedQueue<String>(3)
    threads:
      T: queue.put("A"); queue.put(""); queue.put("A"); queue.take(); queue.put("B"); queue.take(); queue.take(); queue.put("C"); queue.put("D"); queue.take(); queue.take(); queue.take(); queue.take()
  - about: The queue is full and holds five items. One thread takes two and puts three.
    large: true
    create: var queue = new BoundedQueue<String>(5); queue.put("A"); queue.put("B"); queue.put("C"); queue.put("D"); queue.put("E")
    threads:
      T: queue.take(); queue.take(); queue.put("F"); queue.put("G"); queue.put("H")
  - about: One thread uses two queues.
    promise: No shared state
    large: true
    create: var queue = new BoundedQueue<String>(1); var other = new BoundedQueue<String>(2)
    threads:
      T: queue.put("A"); other.put("B"); other.put("C"); other.take(); queue.take(); queue.put("D"); queue.put("E")
  - about: The queue has room for one item. Three threads put an item and take one.
    create: var queue = new BoundedQueue<String>(1)
    pick: 3
    threads:
      T: queue.put("B"); queue.take()
  - about: The queue has room for two items and holds one. Three threads put an item and take one, in either order.
    except: [python]
    create: var queue = new BoundedQueue<String>(2); queue.put("A")
    pick: 3
    threads:
      PutFirst: queue.put("B"); queue.take()
      TakeFirst: queue.take(); queue.put("C")
    afterwards: queue.take()
  - about: The queue has room for five items and holds three. Two threads put an item and take one, in either order.
    create: var queue = new BoundedQueue<String>(5); queue.put("A"); queue.put("B"); queue.put("C")
    pick: 2
    threads:
      PutFirst: queue.put("D"); queue.take()
      TakeFirst: queue.take(); queue.put("E")
    afterwards: queue.take(); queue.take(); queue.take()
  - about: The queue has room for two items and holds one. Two threads use it.
    create: var queue = new BoundedQueue<String>(2); queue.put("A")
    pick: 2
    threads:
      Put: queue.put("X")
      Take: queue.take()
  - about: The queue is full. P1 and P2 wait. C takes an item, and P1 is interrupted.
    promise:
      hangs: Interrupts
      is canceled: Interrupts
      is interrupted: Interrupts
    create: var queue = new BoundedQueue<String>(1); queue.put("A")
    threads:
      P1: queue.put("B")
      P2: queue.put("C")
      C: queue.take(); interrupt("P1"); queue.take()
  - about: C1 and C2 wait. P puts A and immediately interrupts C1.
    promise: Interrupts
    large: true
    create: var queue = new BoundedQueue<String>(1)
    threads:
      C1: queue.take()
      C2: pause(1); queue.take()
      P: pause(2); queue.put("A"); interrupt("C1")
  - about: C1 and C2 wait. P interrupts C1 and immediately puts A.
    promise: Interrupts
    large: true
    create: var queue = new BoundedQueue<String>(1)
    threads:
      C1: queue.take()
      C2: pause(1); queue.take()
      P: pause(2); interrupt("C1"); queue.put("A")
  - about: C waits 100 seconds for an item.
    large: true
    create: var queue = new BoundedQueue<String>(1)
    threads:
      C: print(queue.take())
      P: pause(100000); queue.put("A")
    prints: A
  - about: P waits 100 seconds for room.
    large: true
    create: var queue = new BoundedQueue<String>(1); queue.put("A")
    threads:
      P: queue.put("B"); print("put")
      C: pause(100000); print("takes"); queue.take()
    afterwards: print(queue.take())
    prints: takes put B
  - about: Five consumers wait. Then P puts five items.
    large: true
    create: var queue = new BoundedQueue<String>(5)
    threads:
      C1: print(queue.take())
      C2: print(queue.take())
      C3: print(queue.take())
      C4: print(queue.take())
      C5: print(queue.take())
      P: pause(1); repeat(5, i -> queue.put("A"))
    prints: A A A A A
  - about: The queue is full, and five producers wait. Then C takes five items.
    large: true
    create: var queue = new BoundedQueue<String>(5); queue.put("A"); queue.put("A"); queue.put("A"); queue.put("A"); queue.put("A")
    threads:
      P1: queue.put("B")
      P2: queue.put("B")
      P3: queue.put("B")
      P4: queue.put("B")
      P5: queue.put("B")
      C: pause(1); repeat(5, i -> print(queue.take()))
    afterwards: repeat(5, i -> print(queue.take()))
    prints: A A A A A B B B B B
  - about: Three producers and three consumers pass 30 items through a queue that holds one item.
    large: true
    create: var queue = new BoundedQueue<String>(1)
    threads:
      P1: repeat(10, i -> queue.put("A"))
      P2: repeat(10, i -> queue.put("A"))
      P3: repeat(10, i -> queue.put("A"))
      C1: repeat(10, i -> print(queue.take()))
      C2: repeat(10, i -> print(queue.take()))
      C3: repeat(10, i -> print(queue.take()))
    prints: (A ){29}A
  - about: P passes 150 items to C through a queue that holds seven items.
    large: true
    create: var queue = new BoundedQueue<String>(7)
    threads:
      P: 'repeat(50, i -> { queue.put("A"); queue.put("B"); queue.put("C"); })'
      C: pause(1); repeat(150, i -> print(queue.take()))
    prints: (A B C ){49}A B C
  - about: The queue has room for 1,100 items. P fills it, and then has to wait for C.
    except: [python]
    large: true
    create: var queue = new BoundedQueue<String>(1100); queue.put("A"); queue.take(); var full = new Phaser(2)
    threads:
      P: 'repeat(220, i -> { queue.put("A"); queue.put("B"); queue.put("C"); queue.put("D"); queue.put("E"); }); full.arriveAndAwaitAdvance(); queue.put("F"); print("put")'
      C: full.arriveAndAwaitAdvance(); pause(1); print("takes"); queue.take()
    afterwards: repeat(1095, i -> queue.take()); repeat(5, i -> print(queue.take()))
    prints: takes put B C D E F
