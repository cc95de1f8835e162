programs:
  - about: Forty threads read at the same time. Then T writes.
    promise:
      Endless + has a barrier: Readers
      hangs: Readers | Progress
    large: true
    create: |
      from threading import Thread
      lock = SharedLock()
      all = Meeting(41)
      def read():
          lock.lock_read()
          all.wait()
          lock.unlock_read()
    threads:
      T: 'repeat(40, lambda i: Thread(target=read).start()); all.wait(); lock.lock_write(); lock.unlock_write(); print("done")'
    prints: done
