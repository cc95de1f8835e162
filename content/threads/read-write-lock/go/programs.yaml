programs:
  - about: 300 goroutines read at the same time. Then T writes.
    promise:
      Endless + has a barrier: Readers
      hangs: Readers | Progress
    large: true
    create: 'lock := NewSharedLock(); all := newMeeting(301); read := func() { lock.LockRead(); all.Wait(); lock.UnlockRead() }'
    threads:
      T: 'repeat(300, func(i int) { go read() }); all.Wait(); lock.LockWrite(); lock.UnlockWrite(); print("done")'
    prints: done
