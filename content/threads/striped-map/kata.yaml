name: Concurrent Map with Stripes
aliases: [lock striping, concurrent hash map]
difficulty: hard
topics: [locks, atomicity]
minutes: 30
class: StripedMap
programs:
  - about: T1 and T2 put keys of different stripes.
    except: [python, go]
    create: var map = new StripedMap<Integer, String>(2)
    threads:
      T1: map.put(2, "A")
      T2: map.put(-1, "B")
    afterwards: map.get(2); map.get(-1); map.size()
  - about: T1 and T2 create a value for the same key.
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
  - about: The map has three stripes and one key. T1 removes the key, and adds one of another stripe.
    except: [python, go]
    create: var map = new StripedMap<Integer, String>(3); map.put(3, "A")
    threads:
      T1: map.remove(3); map.put(2, "B")
      T2: map.size()
