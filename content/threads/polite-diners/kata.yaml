name: "Find the Livelock: Polite Diners"
aliases: [livelock, after you]
difficulty: medium
topics: [livelock, locks]
minutes: 15
class: SharedSpoon
promises:
  race: Data races
  hangs: Progress
  'wrong: nothing': Progress
  'missing: nothing': Calls meal once while the diner has the spoon.
  otherwise: Mutual exclusion
words:
  '(\d) starts': diner $1 starts eating
  '(\d) ends': diner $1 finishes eating
  starts: a diner starts eating
  'ends|done': a diner finishes eating
  '\d': diner $0 finishes eating
hints:
  - Make both diners hungry, and trace who owns the spoon.
  - Both follow the same rule. When does it let either one eat?
  - This is a livelock. Limit the offering, or let a plain lock decide who eats.
programs:
  - about: Both diners are hungry.
    create: var spoon = new SharedSpoon()
    threads:
      D0: 'spoon.eat(0, () -> { print("0 starts"); print("0 ends"); })'
      D1: 'spoon.eat(1, () -> { print("1 starts"); print("1 ends"); })'
  - about: Diner 0 eats three times, and diner 1 once.
    promise:
      Endless: Independence | Progress
    create: var spoon = new SharedSpoon()
    threads:
      D0: spoon.eat(0, () -> print("0")); spoon.eat(0, () -> print("0")); spoon.eat(0, () -> print("0"))
      D1: spoon.eat(1, () -> print("1"))
  - about: Diner 0 eats twice. Diner 1 gets hungry in the meantime.
    create: var spoon = new SharedSpoon()
    threads:
      D0: 'spoon.eat(0, () -> { print("0 starts"); print("0 ends"); }); spoon.eat(0, () -> { print("0 starts"); print("0 ends"); })'
      D1: 'spoon.eat(1, () -> { print("1 starts"); print("1 ends"); })'
  - about: Diner 1 eats twice. Diner 0 gets hungry in the meantime.
    create: var spoon = new SharedSpoon()
    threads:
      D0: 'spoon.eat(0, () -> { print("0 starts"); print("0 ends"); })'
      D1: 'spoon.eat(1, () -> { print("1 starts"); print("1 ends"); }); spoon.eat(1, () -> { print("1 starts"); print("1 ends"); })'
  - about: Both diners are hungry. When both have eaten, they get hungry again.
    create: var spoon = new SharedSpoon(); var both = new Phaser(2)
    threads:
      D0: 'spoon.eat(0, () -> { print("0 starts"); print("0 ends"); }); both.arriveAndAwaitAdvance(); spoon.eat(0, () -> { print("0 starts"); print("0 ends"); })'
      D1: 'spoon.eat(1, () -> { print("1 starts"); print("1 ends"); }); both.arriveAndAwaitAdvance(); spoon.eat(1, () -> { print("1 starts"); print("1 ends"); })'
    prints: ((0 starts 0 ends|1 starts 1 ends) ?){4}
  - about: Diner 0 eats for 12 seconds, and diner 1 has to wait.
    large: true
    except: [python, go]
    create: var spoon = new SharedSpoon(); var eating = new Phaser(2)
    threads:
      D0: 'spoon.eat(0, () -> { eating.arriveAndAwaitAdvance(); pause(12000); print("0"); })'
      D1: eating.arriveAndAwaitAdvance(); spoon.eat(1, () -> print("1"))
      Clock: repeat(96, i -> pause(125))
    prints: 0 1
  - about: Diner 1 eats for 12 seconds, and diner 0 has to wait.
    large: true
    except: [python, go]
    create: var spoon = new SharedSpoon(); var eating = new Phaser(2)
    threads:
      D1: 'spoon.eat(1, () -> { eating.arriveAndAwaitAdvance(); pause(12000); print("1"); })'
      D0: eating.arriveAndAwaitAdvance(); spoon.eat(0, () -> print("0"))
      Clock: repeat(96, i -> pause(125))
    prints: 1 0
  - about: Both diners eat 150 times, and each meal takes 1 ms.
    large: true
    except: [go]
    create: var spoon = new SharedSpoon()
    threads:
      D0: 'repeat(150, i -> spoon.eat(0, () -> { print("starts"); pause(1); print("ends"); }))'
      D1: 'repeat(150, i -> spoon.eat(1, () -> { print("starts"); pause(1); print("ends"); }))'
    prints: (starts ends ){299}starts ends
  - about: Diner 1 eats 300 times alone. Then diner 0 does the same.
    promise:
      Endless: Independence | Progress
    large: true
    create: var spoon = new SharedSpoon(); var done = new Phaser(2)
    threads:
      D1: repeat(300, i -> spoon.eat(1, () -> print("1"))); done.arriveAndAwaitAdvance()
      D0: done.arriveAndAwaitAdvance(); repeat(300, i -> spoon.eat(0, () -> print("0")))
    prints: (1 ){300}(0 ){299}0
  - about: Three diners with a spoon each wait for each other while they eat.
    promise: No shared state
    large: true
    create: var a = new SharedSpoon(); var b = new SharedSpoon(); var c = new SharedSpoon(); var all = new Phaser(3)
    threads:
      A: 'a.eat(0, () -> { all.arriveAndAwaitAdvance(); print("done"); })'
      B: 'b.eat(1, () -> { all.arriveAndAwaitAdvance(); print("done"); })'
      C: 'c.eat(0, () -> { all.arriveAndAwaitAdvance(); print("done"); })'
    prints: done done done
