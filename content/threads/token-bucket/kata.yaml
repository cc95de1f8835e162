name: Token Bucket
aliases: [rate limiter, throttling]
difficulty: medium
topics: [atomicity, rate-limiting]
minutes: 25
class: TokenBucket
promises:
  race: Data races
  hangs: Progress
  Wrong result + returns false: No waste
  Lost update + returns false: No waste
  'wrong: tryTake returns false': No waste
  otherwise: Limit | Refill
words:
  '.*': tryTake returns $0
hints:
  - Tokens arrive every second. After a call at 1,200 ms, when is the next one due?
  - Compute how many refills have happened since the last call. What if two threads do that at once?
  - Refill lazily. Read the clock, refill, cap and take under one lock.
programs:
  - about: There's one token, and two threads want it.
    promise:
      returns true: Limit
    create: var time = new AtomicLong(); var bucket = new TokenBucket(1, 1000, () -> time.get())
    threads:
      T1: bucket.tryTake()
      T2: bucket.tryTake()
  - about: There are two tokens. T1 asks for one. T2 moves the clock ahead a second, and asks for two.
    create: var time = new AtomicLong(); var bucket = new TokenBucket(2, 1000, () -> time.get())
    threads:
      T1: bucket.tryTake()
      T2: time.set(1000); bucket.tryTake(); bucket.tryTake()
  - about: The bucket was empty, but a second has passed. Two threads want the new token.
    promise:
      returns true: Refill | Limit
    create: var time = new AtomicLong(); var bucket = new TokenBucket(2, 1000, () -> time.get()); bucket.tryTake(); bucket.tryTake(); time.set(1000)
    threads:
      T1: bucket.tryTake()
      T2: bucket.tryTake()
  - about: One thread takes tokens as time passes.
    promise: One token is added every refillMillis, starting from time 0, unless the bucket is full.
    create: var time = new AtomicLong(); var bucket = new TokenBucket(3, 1000, () -> time.get())
    threads:
      T: bucket.tryTake(); bucket.tryTake(); time.addAndGet(1); time.addAndGet(400); time.addAndGet(1000); time.addAndGet(2700)
  - about: There are three tokens. T1 takes one, and T2 takes two.
    promise:
      returns true: Limit
    create: var time = new AtomicLong(); var bucket = new TokenBucket(3, 1000, () -> time.get())
    threads:
      T1: bucket.tryTake()
      T2: bucket.tryTake(); bucket.tryTake()
  - about: The bucket is empty. Two threads want a token, and time may pass.
    promise:
      returns true: Refill | Limit
    create: var time = new AtomicLong(); var bucket = new TokenBucket(2, 1000, () -> time.get()); bucket.tryTake(); bucket.tryTake()
    pick: 2
    threads:
      Take: bucket.tryTake()
      Later: time.addAndGet(1000); bucket.tryTake()
    afterwards: bucket.tryTake(); bucket.tryTake(); time.addAndGet(1000); bucket.tryTake(); bucket.tryTake()
  - about: The bucket is full. Two threads take tokens, and time may pass.
    create: var time = new AtomicLong(); var bucket = new TokenBucket(2, 1000, () -> time.get())
    pick: 2
    threads:
      Take: bucket.tryTake()
      Later: time.addAndGet(1000); bucket.tryTake()
    afterwards: bucket.tryTake(); bucket.tryTake(); bucket.tryTake()
  - about: One of three tokens is left at 999 ms. Two threads take tokens, and time may pass.
    promise:
      returns true: Refill | Limit
    create: var time = new AtomicLong(); var bucket = new TokenBucket(3, 1000, () -> time.get()); bucket.tryTake(); bucket.tryTake(); time.set(999)
    pick: 2
    threads:
      Take: bucket.tryTake()
      Later: time.addAndGet(1); bucket.tryTake()
    afterwards: bucket.tryTake(); bucket.tryTake(); time.set(2000); bucket.tryTake(); bucket.tryTake()
  - about: The bucket was empty, but two tokens have been added. Two threads take tokens, and time may pass.
    promise:
      returns true: Refill | Limit
    create: var time = new AtomicLong(); var bucket = new TokenBucket(3, 1000, () -> time.get()); bucket.tryTake(); bucket.tryTake(); bucket.tryTake(); time.set(2500)
    pick: 2
    threads:
      Take: bucket.tryTake()
      Later: time.addAndGet(1000); bucket.tryTake()
    afterwards: bucket.tryTake(); bucket.tryTake(); bucket.tryTake()
  - about: The bucket was empty, but it has been full for a while. Three threads use it at the same time.
    create: var time = new AtomicLong(); var bucket = new TokenBucket(2, 1000, () -> time.get()); bucket.tryTake(); bucket.tryTake(); time.set(5000)
    pick: 3
    threads:
      Take: bucket.tryTake()
      Wait: time.addAndGet(1000)
    afterwards: bucket.tryTake(); bucket.tryTake(); bucket.tryTake()
  - about: The capacity is 1, and a token is added every 7 ms.
    promise: One token is added every refillMillis, starting from time 0, unless the bucket is full.
    create: var time = new AtomicLong(); var bucket = new TokenBucket(1, 7, () -> time.get())
    threads:
      T: bucket.tryTake(); bucket.tryTake(); time.addAndGet(1); time.addAndGet(6); time.addAndGet(7); time.addAndGet(17)
  - about: One thread tries just before a token is added, and again at the moment it is.
    promise: One token is added every refillMillis, starting from time 0, unless the bucket is full.
    large: true
    create: var time = new AtomicLong(); var bucket = new TokenBucket(2, 1003, () -> time.get())
    threads:
      T: bucket.tryTake(); bucket.tryTake(); bucket.tryTake(); time.set(1002); bucket.tryTake(); time.set(1003); bucket.tryTake(); bucket.tryTake(); time.set(3008); bucket.tryTake(); bucket.tryTake(); time.set(3009); bucket.tryTake(); bucket.tryTake(); time.set(100299); bucket.tryTake(); bucket.tryTake(); bucket.tryTake(); time.set(100300); bucket.tryTake(); bucket.tryTake()
  - about: One thread tries 300 times, at uneven intervals.
    promise: One token is added every refillMillis, starting from time 0, unless the bucket is full.
    except: [go]
    large: true
    create: var time = new AtomicLong(); var bucket = new TokenBucket(5, 49, () -> time.get())
    threads:
      T: 'repeat(150, i -> { time.addAndGet(i * i % 71); print("" + bucket.tryTake()); }); time.addAndGet(1000); repeat(150, i -> { time.addAndGet(7); print("" + bucket.tryTake()); })'
  - about: There are two buckets.
    promise: No shared state
    large: true
    create: var time = new AtomicLong(); var bucket = new TokenBucket(1, 1000, () -> time.get()); var other = new TokenBucket(2, 300, () -> time.get())
    threads:
      T: bucket.tryTake(); bucket.tryTake(); other.tryTake(); other.tryTake(); time.set(600); other.tryTake(); bucket.tryTake(); time.set(1000); bucket.tryTake(); other.tryTake()
  - about: Only the supplied clock counts. It doesn't advance while T pauses.
    promise: Read the time from the clock you're given.
    large: true
    create: var time = new AtomicLong(); var bucket = new TokenBucket(1, 1000, () -> time.get())
    threads:
      T: bucket.tryTake(); pause(10000); bucket.tryTake()
  - about: A token is added every millisecond, and weeks pass between calls.
    promise: One token is added every refillMillis, starting from time 0, unless the bucket is full.
    except: [python, go]
    large: true
    create: var time = new AtomicLong(); var bucket = new TokenBucket(2, 1, () -> time.get())
    threads:
      T: bucket.tryTake(); bucket.tryTake(); time.set(3000000000L); bucket.tryTake(); bucket.tryTake(); bucket.tryTake(); time.addAndGet(4294967296L); bucket.tryTake(); time.addAndGet(2147483647); bucket.tryTake(); bucket.tryTake(); bucket.tryTake(); time.addAndGet(1); bucket.tryTake(); bucket.tryTake()
  - about: A token is added every 30 days.
    promise: One token is added every refillMillis, starting from time 0, unless the bucket is full.
    except: [python, go]
    large: true
    create: var time = new AtomicLong(); var bucket = new TokenBucket(1, 2592000000L, () -> time.get())
    threads:
      T: bucket.tryTake(); bucket.tryTake(); time.set(2591999999L); bucket.tryTake(); time.addAndGet(1); bucket.tryTake(); bucket.tryTake()
  - about: The capacity is 1,100. One thread empties the bucket, and empties it again after 1,050 tokens have been added.
    except: [go]
    large: true
    create: var time = new AtomicLong(); var bucket = new TokenBucket(1100, 10, () -> time.get())
    threads:
      T: repeat(1099, i -> bucket.tryTake()); print("" + bucket.tryTake()); print("" + bucket.tryTake()); time.set(10500); repeat(1049, i -> bucket.tryTake()); print("" + bucket.tryTake()); print("" + bucket.tryTake())
    prints: (?i)true false true false
  - about: The capacity is 65,537. One thread takes three tokens.
    large: true
    create: var time = new AtomicLong(); var bucket = new TokenBucket(65537, 1000, () -> time.get())
    threads:
      T: bucket.tryTake(); bucket.tryTake(); bucket.tryTake()
  - about: The capacity is the largest int.
    large: true
    create: var time = new AtomicLong(); var bucket = new TokenBucket(2147483647, 1000, () -> time.get())
    threads:
      T: bucket.tryTake(); time.set(5000); bucket.tryTake(); bucket.tryTake()
  - about: The clock is slow. Twenty threads want one of 18 tokens.
    except: [python, go]
    large: true
    create: 'var time = new AtomicLong(); var bucket = new TokenBucket(18, 1000, () -> { pause(2); return time.get(); })'
    threads:
      T1: print("" + bucket.tryTake())
      T2: print("" + bucket.tryTake())
      T3: print("" + bucket.tryTake())
      T4: print("" + bucket.tryTake())
      T5: print("" + bucket.tryTake())
      T6: print("" + bucket.tryTake())
      T7: print("" + bucket.tryTake())
      T8: print("" + bucket.tryTake())
      T9: print("" + bucket.tryTake())
      T10: print("" + bucket.tryTake())
      T11: print("" + bucket.tryTake())
      T12: print("" + bucket.tryTake())
      T13: print("" + bucket.tryTake())
      T14: print("" + bucket.tryTake())
      T15: print("" + bucket.tryTake())
      T16: print("" + bucket.tryTake())
      T17: print("" + bucket.tryTake())
      T18: print("" + bucket.tryTake())
      T19: print("" + bucket.tryTake())
      T20: print("" + bucket.tryTake())
    prints: '(?i)((true )*false ?){2}(true ?)*'
