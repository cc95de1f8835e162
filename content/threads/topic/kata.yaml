name: Publish and Subscribe
aliases: [pub/sub, event bus, observer]
difficulty: medium
topics: [atomicity, deadlock]
minutes: 20
class: Topic
programs:
  - about: A has subscribed. T1 publishes 1 and 2 while T2 subscribes B.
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
