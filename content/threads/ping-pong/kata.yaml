name: Ping Pong
aliases: [Print FooBar Alternately, foo bar, LeetCode 1115]
difficulty: easy
topics: [ordering, condition-variables]
minutes: 15
class: PingPong
knownAs: {PingPong: FooBar, ping: foo, pong: bar}
promises:
  race: Data races
  hangs: Progress
  'wrong: nothing': Progress
  'missing: nothing': Calls print once per round.
  otherwise: Order
hints:
  - Try two rounds in which the pong thread starts first. What stops it?
  - A lock keeps threads apart, but doesn't record whose turn it is.
  - Use a turn flag with a condition variable, or a semaphore or channel for each thread. Hand over after printing.
programs:
  - about: Two threads print two rounds.
    create: var game = new PingPong(2)
    threads:
      B: game.pong(() -> print("pong"))
      A: game.ping(() -> print("ping"))
    prints: ping pong ping pong
  - about: Two threads print one round.
    create: var game = new PingPong(1)
    threads:
      A: game.ping(() -> print("ping"))
      B: game.pong(() -> print("pong"))
    prints: ping pong
  - about: Two threads print three rounds.
    create: var game = new PingPong(3)
    threads:
      A: game.ping(() -> print("ping"))
      B: game.pong(() -> print("pong"))
    prints: ping pong ping pong ping pong
  - about: There are no rounds, so both threads finish without printing anything.
    promise: The number of rounds can be 0.
    large: true
    create: var game = new PingPong(0)
    threads:
      A: game.ping(() -> print("ping"))
      B: game.pong(() -> print("pong"))
      Main: print("start")
    prints: start
  - about: Two threads print 300 rounds.
    large: true
    create: var game = new PingPong(300)
    threads:
      A: game.ping(() -> print("ping"))
      B: game.pong(() -> print("pong"))
    prints: (ping pong ){299}ping pong
  - about: Two threads print 1,100 rounds.
    large: true
    create: var game = new PingPong(1100)
    threads:
      A: game.ping(() -> print("ping"))
      B: game.pong(() -> print("pong"))
    prints: (ping pong ){1000}(ping pong ){99}ping pong
  - about: A starts 12 seconds late.
    large: true
    create: var game = new PingPong(2)
    threads:
      B: game.pong(() -> print("pong"))
      A: repeat(96, i -> pause(125)); game.ping(() -> print("ping"))
    prints: ping pong ping pong
  - about: B starts 12 seconds late.
    large: true
    create: var game = new PingPong(2)
    threads:
      A: game.ping(() -> print("ping"))
      B: repeat(96, i -> pause(125)); game.pong(() -> print("pong"))
    prints: ping pong ping pong
  - about: Each word takes a while to print.
    large: true
    create: var game = new PingPong(5)
    threads:
      A: 'game.ping(() -> { pause(20); print("ping"); })'
      B: 'game.pong(() -> { pause(30); print("pong"); })'
    prints: (ping pong ){4}ping pong
  - about: B waits for the second game while A and C play the first. Then C plays with B.
    promise: No shared state
    large: true
    create: var one = new PingPong(1); var two = new PingPong(2)
    threads:
      B: two.pong(() -> print("pong2"))
      A: one.ping(() -> print("ping1"))
      C: one.pong(() -> print("pong1")); two.ping(() -> print("ping2"))
    prints: ping1 pong1 ping2 pong2 ping2 pong2
