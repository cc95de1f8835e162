name: "Find the Starvation: Narrow Bridge"
aliases: [starvation, fairness]
difficulty: hard
topics: [starvation, condition-variables]
minutes: 25
class: Bridge
promises:
  race: Data races
  hangs: Progress
  'wrong: nothing': Progress
  otherwise: Fairness
words:
  'E (starts|on)': an eastbound car enters the bridge
  'W (starts|on)': a westbound car enters the bridge
  'E (ends|off)': an eastbound car leaves the bridge
  'W (ends|off)': a westbound car leaves the bridge
  E: an eastbound car finishes crossing
  W: a westbound car finishes crossing
  '[EW]\d': '$0 finishes crossing'
hints:
  - One car drives east, one waits to go west, and another arrives going east. Who goes next?
  - An arriving car needs to know whether anyone came before it.
  - Hand out tickets. Enter when yours is next and the direction is safe, then wake the others.
programs:
  - about: E1 drives for 3 ms. W wants to cross the other way after 1 ms, and E2 wants to follow E1 after 2 ms.
    promise:
      'missing: E1 + wrong: W': Safety
      'missing: E1 + wrong: a westbound': Safety
    create: var bridge = new Bridge()
    threads:
      E1: 'bridge.eastbound(() -> { pause(3); print("E1"); })'
      W: pause(1); bridge.westbound(() -> print("W"))
      E2: pause(2); bridge.eastbound(() -> print("E2"))
    prints: E1 W E2
  - about: W1 drives for 3 ms. E wants to cross the other way after 1 ms, and W2 wants to follow W1 after 2 ms.
    promise:
      'missing: W1 + wrong: E': Safety
      'missing: W1 + wrong: an eastbound': Safety
    create: var bridge = new Bridge()
    threads:
      W1: 'bridge.westbound(() -> { pause(3); print("W1"); })'
      E: pause(1); bridge.eastbound(() -> print("E"))
      W2: pause(2); bridge.westbound(() -> print("W2"))
    prints: W1 E W2
  - about: E1 drives for 2 ms. E2 follows after 1 ms, and nobody comes from the other side.
    promise:
      Wrong output: Traffic
    create: var bridge = new Bridge()
    threads:
      E1: 'bridge.eastbound(() -> { pause(2); print("E1"); })'
      E2: pause(1); bridge.eastbound(() -> print("E2"))
    prints: E2 E1
  - about: Two cars arrive from opposite sides at the same time.
    promise:
      Wrong output: Safety
    create: var bridge = new Bridge()
    threads:
      E: 'bridge.eastbound(() -> { print("E starts"); print("E ends"); })'
      W: 'bridge.westbound(() -> { print("W starts"); print("W ends"); })'
    prints: E starts E ends W starts W ends|W starts W ends E starts E ends
  - about: E drives for 2 ms. Two cars wait on the other side. Then they drive at the same time.
    promise:
      Endless + has a barrier: Traffic
      hangs: Traffic | Progress
    create: var bridge = new Bridge(); var both = new Phaser(2)
    threads:
      E: 'bridge.eastbound(() -> { pause(2); print("E"); })'
      W1: 'pause(1); bridge.westbound(() -> { both.arriveAndAwaitAdvance(); print("W"); })'
      W2: 'pause(1); bridge.westbound(() -> { both.arriveAndAwaitAdvance(); print("W"); })'
    prints: E W W
  - about: Three cars arrive at the same time.
    promise:
      Wrong output: Safety
    create: var bridge = new Bridge()
    pick: 3
    threads:
      East: 'bridge.eastbound(() -> { print("E on"); print("E off"); })'
      West: 'bridge.westbound(() -> { print("W on"); print("W off"); })'
    prints: (E on (E on (E on E off )*E off )*E off ?|W on (W on (W on W off )*W off )*W off ?)+
  - about: E1 drives for 4 ms. W1, E2 and W2 arrive in that order.
    promise:
      'missing: E1 + wrong: W': Safety
      'missing: E1 + wrong: a westbound': Safety
    large: true
    create: var bridge = new Bridge()
    threads:
      E1: 'bridge.eastbound(() -> { pause(4); print("E1"); })'
      W2: pause(3); bridge.westbound(() -> print("W2"))
      E2: pause(2); bridge.eastbound(() -> print("E2"))
      W1: pause(1); bridge.westbound(() -> print("W1"))
    prints: E1 W1 E2 W2
  - about: E1 drives for 10 ms. Seven cars arrive from alternating sides.
    promise:
      'missing: E1 + wrong: W': Safety
      'missing: E1 + wrong: a westbound': Safety
    large: true
    create: var bridge = new Bridge()
    threads:
      E1: 'bridge.eastbound(() -> { pause(10); print("E1"); })'
      W1: pause(1); bridge.westbound(() -> print("W1"))
      E2: pause(2); bridge.eastbound(() -> print("E2"))
      W2: pause(3); bridge.westbound(() -> print("W2"))
      E3: pause(4); bridge.eastbound(() -> print("E3"))
      W3: pause(5); bridge.westbound(() -> print("W3"))
      E4: pause(6); bridge.eastbound(() -> print("E4"))
      W4: pause(7); bridge.westbound(() -> print("W4"))
    prints: E1 W1 E2 W2 E3 W3 E4 W4
  - about: E and W each cross 150 times, and get right back in line.
    large: true
    create: var bridge = new Bridge()
    threads:
      E: 'repeat(150, i -> bridge.eastbound(() -> { pause(2); print("E"); }))'
      W: 'pause(1); repeat(150, i -> bridge.westbound(() -> { pause(2); print("W"); }))'
    prints: (E W ){149}E W
  - about: W waits for E1, and E2 waits behind W. W crosses, and gets right back in line.
    promise:
      'missing: E1 + wrong: W': Safety
      'missing: E1 + wrong: a westbound': Safety
    large: true
    create: var bridge = new Bridge()
    threads:
      E1: 'bridge.eastbound(() -> { pause(3); print("E1"); })'
      W: pause(1); bridge.westbound(() -> print("W")); bridge.westbound(() -> print("W"))
      E2: pause(2); bridge.eastbound(() -> print("E2"))
    prints: E1 W E2 W
  - about: Three cars are on the bridge, and E2 is the slowest. W waits for all of them.
    promise:
      Wrong output: Safety
    large: true
    create: var bridge = new Bridge()
    threads:
      E1: 'bridge.eastbound(() -> { pause(5); print("E"); })'
      E2: 'pause(1); bridge.eastbound(() -> { pause(20); print("E"); })'
      E3: 'pause(2); bridge.eastbound(() -> { pause(2); print("E"); })'
      W: pause(3); bridge.westbound(() -> print("W"))
    prints: E E E W
  - about: W1 waits for E, and then drives. W2 arrives later, and follows W1 onto the bridge.
    promise:
      Endless + has a barrier: Traffic
      hangs: Traffic | Progress
    large: true
    create: var bridge = new Bridge(); var both = new Phaser(2)
    threads:
      E: 'bridge.eastbound(() -> { pause(2); print("E"); })'
      W1: 'pause(1); bridge.westbound(() -> { both.arriveAndAwaitAdvance(); print("W"); })'
      W2: 'pause(4); bridge.westbound(() -> { both.arriveAndAwaitAdvance(); print("W"); })'
    prints: E W W
  - about: W1 drives for 10 ms. Seven cars arrive from alternating sides.
    promise:
      'missing: W1 + wrong: E': Safety
      'missing: W1 + wrong: an eastbound': Safety
    large: true
    create: var bridge = new Bridge()
    threads:
      E4: pause(7); bridge.eastbound(() -> print("E4"))
      W4: pause(6); bridge.westbound(() -> print("W4"))
      E3: pause(5); bridge.eastbound(() -> print("E3"))
      W3: pause(4); bridge.westbound(() -> print("W3"))
      E2: pause(3); bridge.eastbound(() -> print("E2"))
      W2: pause(2); bridge.westbound(() -> print("W2"))
      E1: pause(1); bridge.eastbound(() -> print("E1"))
      W1: 'bridge.westbound(() -> { pause(10); print("W1"); })'
    prints: W1 E1 W2 E2 W3 E3 W4 E4
  - about: W and E each cross 3 times, and get right back in line.
    large: true
    create: var bridge = new Bridge()
    threads:
      W: 'repeat(3, i -> bridge.westbound(() -> { pause(2); print("W"); }))'
      E: 'pause(1); repeat(3, i -> bridge.eastbound(() -> { pause(2); print("E"); }))'
    prints: (W E ){2}W E
  - about: E waits for W1, and W2 waits behind E. E crosses, and gets right back in line.
    promise:
      'missing: W1 + wrong: E': Safety
      'missing: W1 + wrong: an eastbound': Safety
    large: true
    create: var bridge = new Bridge()
    threads:
      W1: 'bridge.westbound(() -> { pause(3); print("W1"); })'
      E: pause(1); bridge.eastbound(() -> print("E")); bridge.eastbound(() -> print("E"))
      W2: pause(2); bridge.westbound(() -> print("W2"))
    prints: W1 E W2 E
  - about: Three cars are on the bridge, and W2 is the slowest. E waits for all of them.
    promise:
      Wrong output: Safety
    large: true
    create: var bridge = new Bridge()
    threads:
      W1: 'bridge.westbound(() -> { pause(5); print("W"); })'
      W2: 'pause(1); bridge.westbound(() -> { pause(20); print("W"); })'
      W3: 'pause(2); bridge.westbound(() -> { pause(2); print("W"); })'
      E: pause(3); bridge.eastbound(() -> print("E"))
    prints: W W W E
  - about: E1 waits for W, and then drives. E2 arrives later, and follows E1 onto the bridge.
    promise:
      Endless + has a barrier: Traffic
      hangs: Traffic | Progress
    large: true
    create: var bridge = new Bridge(); var both = new Phaser(2)
    threads:
      W: 'bridge.westbound(() -> { pause(2); print("W"); })'
      E1: 'pause(1); bridge.eastbound(() -> { both.arriveAndAwaitAdvance(); print("E"); })'
      E2: 'pause(4); bridge.eastbound(() -> { both.arriveAndAwaitAdvance(); print("E"); })'
    prints: W E E
  - about: E1 drives for 10 ms. Three cars line up going west, then two going east, then one going west.
    promise:
      Endless + has a barrier: Traffic
      hangs: Traffic | Progress
    large: true
    create: var bridge = new Bridge(); var west = new Phaser(3); var east = new Phaser(2)
    threads:
      E1: 'bridge.eastbound(() -> { pause(10); print("E"); })'
      W1: 'pause(1); bridge.westbound(() -> { west.arriveAndAwaitAdvance(); print("W"); })'
      W2: 'pause(2); bridge.westbound(() -> { west.arriveAndAwaitAdvance(); print("W"); })'
      W3: 'pause(3); bridge.westbound(() -> { west.arriveAndAwaitAdvance(); print("W"); })'
      E2: 'pause(4); bridge.eastbound(() -> { east.arriveAndAwaitAdvance(); print("E"); })'
      E3: 'pause(5); bridge.eastbound(() -> { east.arriveAndAwaitAdvance(); print("E"); })'
      W4: pause(6); bridge.westbound(() -> print("W"))
    prints: E W W W E E W
  - about: E2 waits behind W1. W2 arrives while W1 is on the bridge, and has to wait behind E2.
    promise:
      'missing: W1 + wrong: E2': Safety | Fairness
      'missing: E1 + wrong: W': Safety
      'missing: E1 + wrong: a westbound': Safety
    large: true
    create: var bridge = new Bridge()
    threads:
      E1: 'bridge.eastbound(() -> { pause(3); print("E1"); })'
      W1: 'pause(1); bridge.westbound(() -> { pause(20); print("W1"); })'
      E2: pause(2); bridge.eastbound(() -> print("E2"))
      W2: pause(15); bridge.westbound(() -> print("W2"))
    prints: E1 W1 E2 W2
  - about: 18 cars are on the bridge at the same time. Then they all come back.
    promise:
      Endless + has a barrier: Traffic
      hangs: Traffic | Progress
    large: true
    create: var bridge = new Bridge(); var all = new Phaser(18)
    threads:
      C1: 'bridge.eastbound(() -> { all.arriveAndAwaitAdvance(); print("E"); }); bridge.westbound(() -> { all.arriveAndAwaitAdvance(); print("W"); })'
      C2: 'bridge.eastbound(() -> { all.arriveAndAwaitAdvance(); print("E"); }); bridge.westbound(() -> { all.arriveAndAwaitAdvance(); print("W"); })'
      C3: 'bridge.eastbound(() -> { all.arriveAndAwaitAdvance(); print("E"); }); bridge.westbound(() -> { all.arriveAndAwaitAdvance(); print("W"); })'
      C4: 'bridge.eastbound(() -> { all.arriveAndAwaitAdvance(); print("E"); }); bridge.westbound(() -> { all.arriveAndAwaitAdvance(); print("W"); })'
      C5: 'bridge.eastbound(() -> { all.arriveAndAwaitAdvance(); print("E"); }); bridge.westbound(() -> { all.arriveAndAwaitAdvance(); print("W"); })'
      C6: 'bridge.eastbound(() -> { all.arriveAndAwaitAdvance(); print("E"); }); bridge.westbound(() -> { all.arriveAndAwaitAdvance(); print("W"); })'
      C7: 'bridge.eastbound(() -> { all.arriveAndAwaitAdvance(); print("E"); }); bridge.westbound(() -> { all.arriveAndAwaitAdvance(); print("W"); })'
      C8: 'bridge.eastbound(() -> { all.arriveAndAwaitAdvance(); print("E"); }); bridge.westbound(() -> { all.arriveAndAwaitAdvance(); print("W"); })'
      C9: 'bridge.eastbound(() -> { all.arriveAndAwaitAdvance(); print("E"); }); bridge.westbound(() -> { all.arriveAndAwaitAdvance(); print("W"); })'
      C10: 'bridge.eastbound(() -> { all.arriveAndAwaitAdvance(); print("E"); }); bridge.westbound(() -> { all.arriveAndAwaitAdvance(); print("W"); })'
      C11: 'bridge.eastbound(() -> { all.arriveAndAwaitAdvance(); print("E"); }); bridge.westbound(() -> { all.arriveAndAwaitAdvance(); print("W"); })'
      C12: 'bridge.eastbound(() -> { all.arriveAndAwaitAdvance(); print("E"); }); bridge.westbound(() -> { all.arriveAndAwaitAdvance(); print("W"); })'
      C13: 'bridge.eastbound(() -> { all.arriveAndAwaitAdvance(); print("E"); }); bridge.westbound(() -> { all.arriveAndAwaitAdvance(); print("W"); })'
      C14: 'bridge.eastbound(() -> { all.arriveAndAwaitAdvance(); print("E"); }); bridge.westbound(() -> { all.arriveAndAwaitAdvance(); print("W"); })'
      C15: 'bridge.eastbound(() -> { all.arriveAndAwaitAdvance(); print("E"); }); bridge.westbound(() -> { all.arriveAndAwaitAdvance(); print("W"); })'
      C16: 'bridge.eastbound(() -> { all.arriveAndAwaitAdvance(); print("E"); }); bridge.westbound(() -> { all.arriveAndAwaitAdvance(); print("W"); })'
      C17: 'bridge.eastbound(() -> { all.arriveAndAwaitAdvance(); print("E"); }); bridge.westbound(() -> { all.arriveAndAwaitAdvance(); print("W"); })'
      C18: 'bridge.eastbound(() -> { all.arriveAndAwaitAdvance(); print("E"); }); bridge.westbound(() -> { all.arriveAndAwaitAdvance(); print("W"); })'
    prints: (E ){18}(W ){17}W
  - about: E1 drives for 12 seconds. W and E2 have to wait.
    promise:
      'missing: E1 + wrong: W': Safety
      'missing: E1 + wrong: a westbound': Safety
    large: true
    create: var bridge = new Bridge()
    threads:
      E1: 'bridge.eastbound(() -> { pause(12000); print("E1"); })'
      W: pause(1); bridge.westbound(() -> print("W"))
      E2: pause(2); bridge.eastbound(() -> print("E2"))
      Clock: repeat(96, i -> pause(125))
    prints: E1 W E2
  - about: E drives on bridge a, and W1 waits there. W2 crosses bridge b in the meantime.
    promise: No shared state
    large: true
    create: var a = new Bridge(); var b = new Bridge(); var both = new Phaser(2)
    threads:
      E: 'a.eastbound(() -> { both.arriveAndAwaitAdvance(); print("E"); })'
      W1: pause(1); a.westbound(() -> print("W"))
      W2: 'pause(2); b.westbound(() -> { both.arriveAndAwaitAdvance(); })'
    prints: E W
