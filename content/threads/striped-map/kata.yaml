name: Concurrent Map with Stripes
aliases: [lock striping, concurrent hash map]
difficulty: hard
topics: [locks, atomicity]
minutes: 30
class: StripedMap
promises:
  hangs: Progress
  race: Data races
  size(): Size
  'wrong: size': Size
  create(: Atomicity | Returns the value. If there is none, adds what create returns.
  otherwise: Returns the value, or null if there is none. | Adds the value, or replaces the old one.
words:
  done: a thread finishes
  created: create is called
  failed: getOrCreate throws
  '\d+': size returns $0
  '.*': the map returns $0
hints:
  - While you count the stripes, someone adds a key to one and removes a key from another. What might you return?
  - An operation on a key needs one stripe, but the size depends on all of them.
  - Hold the stripe's lock for each whole operation. For the size, take all locks in order before releasing any.
programs:
  - about: T1 and T2 put keys in different stripes. T2's key is negative.
    except: [python, go]
    create: var map = new StripedMap<Integer, String>(2)
    threads:
      T1: map.put(2, "A")
      T2: map.put(-1, "B")
    afterwards: map.get(2); map.get(-1); map.size()
  - about: T1 and T2 create a value for the same key.
    promise:
      returns: Atomicity
    except: [python, go]
    create: var map = new StripedMap<Integer, String>(2)
    threads:
      T1: map.getOrCreate(1, key -> "A")
      T2: map.getOrCreate(1, key -> "B")
    afterwards: map.get(1)
  - about: The map has key 1. T1 adds key 2 and removes key 1, so it's never empty.
    except: [python, go]
    create: var map = new StripedMap<Integer, String>(2); map.put(1, "A")
    threads:
      T1: map.put(2, "B"); map.remove(1)
      T2: map.size()
  - about: T1 and T2 create values for different stripes. They wait for each other.
    promise:
      hangs: Stripes
    except: [python, go]
    create: var map = new StripedMap<Integer, String>(2); var both = new Phaser(2)
    threads:
      T1: 'map.getOrCreate(1, key -> { both.arriveAndAwaitAdvance(); return "A"; }); print("done")'
      T2: 'map.getOrCreate(2, key -> { both.arriveAndAwaitAdvance(); return "B"; }); print("done")'
    prints: done done
  - about: One thread uses the map.
    except: [python, go]
    create: var map = new StripedMap<Integer, String>(3)
    threads:
      T: map.put(-2147483648, "G"); map.get(-2147483648); map.put(1, "A"); map.put(1, "B"); map.put(-1, "C"); map.put(4, "D"); map.get(1); map.get(-1); map.get(4); map.remove(1); map.remove(-1); map.size(); map.getOrCreate(1, key -> "E"); map.getOrCreate(4, key -> "F")
  - about: T1 and T2 put the same key.
    except: [python, go]
    create: var map = new StripedMap<Integer, String>(2)
    threads:
      T1: map.put(1, "A")
      T2: map.put(1, "B")
    afterwards: map.size()
  - about: The map has three stripes and one key. T1 removes the key, and adds one in another stripe.
    except: [python, go]
    create: var map = new StripedMap<Integer, String>(3); map.put(3, "A")
    threads:
      T1: map.remove(3); map.put(2, "B")
      T2: map.size()
  - about: The map is empty. Two threads use key 1.
    except: [go]
    create: var map = new StripedMap<Integer, String>(2)
    pick: 2
    threads:
      Put: map.put(1, "B")
      Create: map.getOrCreate(1, key -> "C")
      Remove: map.remove(1); map.size()
      Get: map.get(1); map.size()
    afterwards: map.get(1); map.size()
  - about: The map has key 1, and two threads use it.
    except: [go]
    create: var map = new StripedMap<Integer, String>(2); map.put(1, "A")
    pick: 2
    threads:
      Put: map.put(1, "B")
      Create: map.getOrCreate(1, key -> "C")
      Remove: map.remove(1); map.size()
      Get: map.get(1); map.size()
    afterwards: map.get(1); map.size()
  - about: The map has keys 1 and 2. Two threads add and remove keys.
    except: [go]
    create: var map = new StripedMap<Integer, String>(2); map.put(1, "A"); map.put(2, "B")
    pick: 2
    threads:
      Put: map.put(3, "C")
      Create 4: map.getOrCreate(4, key -> "D")
      Remove 1: map.remove(1)
      Remove 2: map.remove(2)
    afterwards: map.get(1); map.get(3); map.get(4); map.size()
  - about: The map is empty. Two threads each create a value.
    except: [go]
    create: var map = new StripedMap<Integer, String>(2)
    pick: 2
    threads:
      Create 1: map.getOrCreate(1, key -> "A")
      Create 2: map.getOrCreate(2, key -> "B")
      Create 3: map.getOrCreate(3, key -> "C")
    afterwards: map.get(1); map.get(3); map.size()
  - about: The map has key 2. T1 adds key 1 and removes key 2, so it's never empty.
    except: [go]
    create: var map = new StripedMap<Integer, String>(2); map.put(2, "A")
    threads:
      T1: map.getOrCreate(1, key -> "B"); map.remove(2)
      T2: map.size()
    afterwards: map.size()
  - about: There is one stripe. One thread uses the key 0, a large key, and empty strings.
    except: [go]
    create: var map = new StripedMap<Integer, String>(1)
    threads:
      T: map.put(0, ""); map.put(1000, "A"); map.get(0); map.get(1000); map.remove(0); map.remove(1000); map.size(); map.getOrCreate(0, key -> "V" + key); map.getOrCreate(1000, key -> "")
  - about: Three threads create values for three different stripes. They wait for each other.
    promise:
      hangs: Stripes
    except: [go]
    large: true
    create: var map = new StripedMap<Integer, String>(3); var all = new Phaser(3)
    threads:
      T1: 'map.getOrCreate(3, key -> { all.arriveAndAwaitAdvance(); return "A"; }); print("done")'
      T2: 'map.getOrCreate(65536, key -> { all.arriveAndAwaitAdvance(); return "A"; }); print("done")'
      T3: 'map.getOrCreate(5, key -> { all.arriveAndAwaitAdvance(); return "A"; }); print("done")'
    prints: done done done
  - about: There are 100 stripes. Six threads create values for different stripes, and wait for each other.
    promise:
      hangs: Stripes
    except: [go]
    large: true
    create: var map = new StripedMap<Integer, String>(100); var all = new Phaser(6)
    threads:
      T1: 'map.getOrCreate(0, key -> { all.arriveAndAwaitAdvance(); return "A"; }); print("done")'
      T2: 'map.getOrCreate(1, key -> { all.arriveAndAwaitAdvance(); return "A"; }); print("done")'
      T3: 'map.getOrCreate(16, key -> { all.arriveAndAwaitAdvance(); return "A"; }); print("done")'
      T4: 'map.getOrCreate(32, key -> { all.arriveAndAwaitAdvance(); return "A"; }); print("done")'
      T5: 'map.getOrCreate(64, key -> { all.arriveAndAwaitAdvance(); return "A"; }); print("done")'
      T6: 'map.getOrCreate(150, key -> { all.arriveAndAwaitAdvance(); return "A"; }); print("done")'
    prints: 'done( done){5}'
  - about: T1 creates key 1, which blocks until T3 is done with the other stripe. T2 uses T1's stripe.
    promise:
      hangs: Stripes
    except: [go]
    large: true
    create: var map = new StripedMap<Integer, String>(2); var both = new Phaser(2)
    threads:
      T1: 'map.getOrCreate(1, key -> { both.arriveAndAwaitAdvance(); both.arriveAndAwaitAdvance(); return "A"; })'
      T2: pause(1); map.put(3, "B")
      T3: both.arriveAndAwaitAdvance(); pause(2); map.get(2); map.getOrCreate(2, key -> "C"); map.remove(2); repeat(70, i -> map.put(2 * i + 2, "D")); both.arriveAndAwaitAdvance(); print("done")
    prints: done
  - about: T1 creates key 2, which blocks until T3 is done with the other stripe. T2 uses T1's stripe.
    promise:
      hangs: Stripes
    except: [go]
    large: true
    create: var map = new StripedMap<Integer, String>(2); var both = new Phaser(2)
    threads:
      T1: 'map.getOrCreate(2, key -> { both.arriveAndAwaitAdvance(); both.arriveAndAwaitAdvance(); return "A"; })'
      T2: pause(1); map.put(4, "B")
      T3: both.arriveAndAwaitAdvance(); pause(2); map.get(1); map.getOrCreate(1, key -> "C"); map.remove(1); repeat(70, i -> map.put(2 * i + 1, "D")); both.arriveAndAwaitAdvance(); print("done")
    prints: done
  - about: T1 takes a minute to create key 1. Meanwhile, T2 creates the same key, and T3 asks for the size.
    except: [go]
    large: true
    create: var map = new StripedMap<Integer, String>(2); map.put(3, "C")
    threads:
      T1: 'map.getOrCreate(1, key -> { pause(60000); return "A"; })'
      T2: pause(1); map.getOrCreate(1, key -> "B")
      T3: pause(2); map.size()
    afterwards: map.get(1); map.size()
  - about: The key already exists, so nobody calls create.
    promise: Only call create if the key is missing.
    except: [go]
    large: true
    create: var map = new StripedMap<Integer, String>(2); map.put(1, "A")
    threads:
      T: 'map.getOrCreate(1, key -> { print("created"); return "B"; }); print("done")'
    prints: done
  - about: There are two maps.
    promise: No shared state
    except: [go]
    large: true
    create: var map = new StripedMap<Integer, String>(2); var other = new StripedMap<Integer, String>(3)
    threads:
      T: map.put(1, "A"); other.get(1); other.size(); other.put(1, "B"); other.remove(1); map.get(1); map.size()
  - about: T1 creates a value in one map, which blocks until T2 is done with another map.
    promise: No shared state
    except: [go]
    large: true
    create: var map = new StripedMap<Integer, String>(2); var other = new StripedMap<Integer, String>(2); var both = new Phaser(2)
    threads:
      T1: 'map.getOrCreate(1, key -> { both.arriveAndAwaitAdvance(); both.arriveAndAwaitAdvance(); return "A"; })'
      T2: both.arriveAndAwaitAdvance(); other.put(1, "B"); other.size(); both.arriveAndAwaitAdvance(); print("done")
    prints: done
  - about: One thread puts 1,100 keys, and removes all but the last one.
    except: [python, go]
    large: true
    create: var map = new StripedMap<Integer, String>(5)
    threads:
      T: repeat(1100, i -> map.put(i - 550, "A")); print("" + map.size()); repeat(1099, i -> map.remove(i - 550)); print("" + map.size()); print("" + map.get(549))
    prints: 1100 1 A
  - about: One thread uses keys with the same hash code.
    except: [python, go]
    large: true
    create: var map = new StripedMap<String, String>(3)
    threads:
      T: map.put("Aa", "A"); map.get("BB"); map.getOrCreate("BB", key -> "B"); map.size(); map.remove("Aa"); map.get("BB")
  - about: T1 fails to create key 1. Then T2 creates it.
    promise: If create fails, the caller gets its exception, and the map stays as it was.
    except: [python, go]
    large: true
    create: 'var map = new StripedMap<Integer, String>(2); var both = new Phaser(2); Runnable failing = () -> { try { map.getOrCreate(1, key -> { throw new IllegalStateException(); }); } catch (RuntimeException e) { print("failed"); } }'
    threads:
      T1: failing.run(); both.arriveAndAwaitAdvance()
      T2: both.arriveAndAwaitAdvance(); print("" + map.size()); print(map.getOrCreate(1, key -> "B")); print("" + map.size())
    prints: failed 0 B 1
