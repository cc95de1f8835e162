programs:
  - about: The clock is slow. Twenty threads want one of 18 tokens.
    large: true
    create: 'slow = AtomicLong(); time = AtomicLong(); bucket = TokenBucket(18, 1000, lambda: (slow.get() and pause(2), time.get())[-1]); slow.set(1)'
    threads:
      T1: print(bucket.try_take())
      T2: print(bucket.try_take())
      T3: print(bucket.try_take())
      T4: print(bucket.try_take())
      T5: print(bucket.try_take())
      T6: print(bucket.try_take())
      T7: print(bucket.try_take())
      T8: print(bucket.try_take())
      T9: print(bucket.try_take())
      T10: print(bucket.try_take())
      T11: print(bucket.try_take())
      T12: print(bucket.try_take())
      T13: print(bucket.try_take())
      T14: print(bucket.try_take())
      T15: print(bucket.try_take())
      T16: print(bucket.try_take())
      T17: print(bucket.try_take())
      T18: print(bucket.try_take())
      T19: print(bucket.try_take())
      T20: print(bucket.try_take())
    prints: '(?i)((true )*false ?){2}(true ?)*'
