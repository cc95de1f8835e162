programs:
  - about: Twenty threads meet twice. T is the last to arrive.
    large: true
    create: |
      from threading import Thread
      barrier = Barrier(20)
      def meet():
          barrier.wait()
          print("on")
          barrier.wait()
    threads:
      T: 'repeat(19, lambda i: Thread(target=meet).start()); pause(1); print("T"); barrier.wait(); barrier.wait(); print("done")'
    prints: T (on ){19}done
