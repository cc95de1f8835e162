name: Fizz Buzz with Four Threads
aliases: [Fizz Buzz Multithreaded, LeetCode 1195]
difficulty: medium
topics: [ordering, condition-variables]
minutes: 20
class: FizzBuzz
promises:
  race: Data races
  hangs: Progress
  'wrong: nothing': Counts from first to last, and includes both.
  'missing: nothing': Counts from first to last, and includes both.
  otherwise: Order
hints:
  - Count from 1 to 1. How do the three word threads finish?
  - 'A thread stops waiting for two reasons: its turn has come, or counting is over.'
  - Use a counter and a condition variable. Print, advance, and wake everyone, and recheck both reasons after waking.
programs:
  - about: Four threads count from 3 to 5.
    create: var game = new FizzBuzz(3, 5)
    threads:
      Fizz: game.fizz(() -> print("fizz"))
      Buzz: game.buzz(() -> print("buzz"))
      FizzBuzz: game.fizzBuzz(() -> print("fizzbuzz"))
      Number: 'game.number(n -> print("" + n))'
    prints: fizz 4 buzz
  - about: Four threads count from 14 to 16.
    create: var game = new FizzBuzz(14, 16)
    threads:
      Fizz: game.fizz(() -> print("fizz"))
      Buzz: game.buzz(() -> print("buzz"))
      FizzBuzz: game.fizzBuzz(() -> print("fizzbuzz"))
      Number: 'game.number(n -> print("" + n))'
    prints: 14 fizzbuzz 16
  - about: Four threads count from 13 to 15, so one of them prints the last word.
    create: var game = new FizzBuzz(13, 15)
    threads:
      FizzBuzz: game.fizzBuzz(() -> print("fizzbuzz"))
      Fizz: game.fizz(() -> print("fizz"))
      Buzz: game.buzz(() -> print("buzz"))
      Number: 'game.number(n -> print("" + n))'
    prints: 13 14 fizzbuzz
  - about: Four threads count from 5 to 9, so one word follows another, and Fizz prints twice.
    create: var game = new FizzBuzz(5, 9)
    threads:
      Fizz: game.fizz(() -> print("fizz"))
      Buzz: game.buzz(() -> print("buzz"))
      FizzBuzz: game.fizzBuzz(() -> print("fizzbuzz"))
      Number: game.number(n -> print("" + n))
    prints: buzz fizz 7 8 fizz
  - about: The only number is 1.
    large: true
    create: var game = new FizzBuzz(1, 1)
    threads:
      Fizz: game.fizz(() -> print("fizz"))
      Buzz: game.buzz(() -> print("buzz"))
      FizzBuzz: game.fizzBuzz(() -> print("fizzbuzz"))
      Number: game.number(n -> print("" + n))
    prints: 1
  - about: The only number is 3.
    large: true
    create: var game = new FizzBuzz(3, 3)
    threads:
      Fizz: game.fizz(() -> print("fizz"))
      Buzz: game.buzz(() -> print("buzz"))
      FizzBuzz: game.fizzBuzz(() -> print("fizzbuzz"))
      Number: game.number(n -> print("" + n))
    prints: fizz
  - about: The only number is 10.
    large: true
    create: var game = new FizzBuzz(10, 10)
    threads:
      Fizz: game.fizz(() -> print("fizz"))
      Buzz: game.buzz(() -> print("buzz"))
      FizzBuzz: game.fizzBuzz(() -> print("fizzbuzz"))
      Number: game.number(n -> print("" + n))
    prints: buzz
  - about: The only number is 15.
    large: true
    create: var game = new FizzBuzz(15, 15)
    threads:
      Fizz: game.fizz(() -> print("fizz"))
      Buzz: game.buzz(() -> print("buzz"))
      FizzBuzz: game.fizzBuzz(() -> print("fizzbuzz"))
      Number: game.number(n -> print("" + n))
    prints: fizzbuzz
  - about: Four threads count from -16 to 6.
    large: true
    create: var game = new FizzBuzz(-16, 6)
    threads:
      Fizz: game.fizz(() -> print("fizz"))
      Buzz: game.buzz(() -> print("buzz"))
      FizzBuzz: game.fizzBuzz(() -> print("fizzbuzz"))
      Number: game.number(n -> print("" + n))
    prints: -16 fizzbuzz -14 -13 fizz -11 buzz fizz -8 -7 fizz buzz -4 fizz -2 -1 fizzbuzz 1 2 fizz 4 buzz fizz
  - about: Four threads count from -2 to 0.
    large: true
    create: var game = new FizzBuzz(-2, 0)
    threads:
      Fizz: game.fizz(() -> print("fizz"))
      Buzz: game.buzz(() -> print("buzz"))
      FizzBuzz: game.fizzBuzz(() -> print("fizzbuzz"))
      Number: game.number(n -> print("" + n))
    prints: -2 -1 fizzbuzz
  - about: Four threads count from 0 to 301.
    large: true
    create: var game = new FizzBuzz(0, 301)
    threads:
      Fizz: game.fizz(() -> print("fizz"))
      Buzz: game.buzz(() -> print("buzz"))
      FizzBuzz: game.fizzBuzz(() -> print("fizzbuzz"))
      Number: game.number(n -> print("" + n))
    prints: (fizzbuzz \d*1 \d*2 fizz \d*4 buzz fizz \d*7 \d*8 fizz buzz \d*1 fizz \d*3 \d*4 fizzbuzz \d*6 \d*7 fizz \d*9 buzz fizz \d*2 \d*3 fizz buzz \d*6 fizz \d*8 \d*9 ){10}fizzbuzz 301
  - about: Four threads count from 999,989 to 1,000,000.
    large: true
    create: var game = new FizzBuzz(999989, 1000000)
    threads:
      Fizz: game.fizz(() -> print("fizz"))
      Buzz: game.buzz(() -> print("buzz"))
      FizzBuzz: game.fizzBuzz(() -> print("fizzbuzz"))
      Number: game.number(n -> print("" + n))
    prints: 999989 fizzbuzz 999991 999992 fizz 999994 buzz fizz 999997 999998 fizz buzz
  - about: The number thread waits, and the others start 12 seconds late.
    large: true
    create: var game = new FizzBuzz(10, 11)
    threads:
      Fizz: repeat(96, i -> pause(125)); game.fizz(() -> print("fizz"))
      Buzz: repeat(96, i -> pause(125)); game.buzz(() -> print("buzz"))
      FizzBuzz: repeat(96, i -> pause(125)); game.fizzBuzz(() -> print("fizzbuzz"))
      Number: game.number(n -> print("" + n))
    prints: buzz 11
  - about: Fizz waits, and the others start 12 seconds late.
    large: true
    create: var game = new FizzBuzz(5, 6)
    threads:
      Fizz: game.fizz(() -> print("fizz"))
      Buzz: repeat(96, i -> pause(125)); game.buzz(() -> print("buzz"))
      FizzBuzz: repeat(96, i -> pause(125)); game.fizzBuzz(() -> print("fizzbuzz"))
      Number: repeat(96, i -> pause(125)); game.number(n -> print("" + n))
    prints: buzz fizz
  - about: Buzz waits, and the others start 12 seconds late.
    large: true
    create: var game = new FizzBuzz(4, 5)
    threads:
      Fizz: repeat(96, i -> pause(125)); game.fizz(() -> print("fizz"))
      Buzz: game.buzz(() -> print("buzz"))
      FizzBuzz: repeat(96, i -> pause(125)); game.fizzBuzz(() -> print("fizzbuzz"))
      Number: repeat(96, i -> pause(125)); game.number(n -> print("" + n))
    prints: 4 buzz
  - about: The fizzbuzz thread waits, and the others start 12 seconds late.
    large: true
    create: var game = new FizzBuzz(14, 15)
    threads:
      Fizz: repeat(96, i -> pause(125)); game.fizz(() -> print("fizz"))
      Buzz: repeat(96, i -> pause(125)); game.buzz(() -> print("buzz"))
      FizzBuzz: game.fizzBuzz(() -> print("fizzbuzz"))
      Number: repeat(96, i -> pause(125)); game.number(n -> print("" + n))
    prints: 14 fizzbuzz
  - about: Number B waits for game b while four threads play game a.
    promise: No shared state
    large: true
    create: var a = new FizzBuzz(3, 3); var b = new FizzBuzz(10, 11); var done = new Phaser(3)
    threads:
      Number B: b.number(n -> print("" + n))
      Fizz: a.fizz(() -> print("fizz")); done.arriveAndAwaitAdvance(); b.fizz(() -> print("fizz"))
      FizzBuzz: a.fizzBuzz(() -> print("fizzbuzz")); done.arriveAndAwaitAdvance(); b.fizzBuzz(() -> print("fizzbuzz"))
      Number A: a.number(n -> print("" + n))
      Buzz: a.buzz(() -> print("buzz")); done.arriveAndAwaitAdvance(); b.buzz(() -> print("buzz"))
    prints: fizz buzz 11
# LeetCode's FizzBuzz(n) counts from 1.
shortConstructor:
  - about: The only number is 1.
    create: var game = new FizzBuzz(1, 1)
    threads:
      Fizz: game.fizz(() -> print("fizz"))
      Buzz: game.buzz(() -> print("buzz"))
      FizzBuzz: game.fizzBuzz(() -> print("fizzbuzz"))
      Number: game.number(n -> print("" + n))
    prints: 1
  - about: Four threads count to 3, so Fizz prints the last word.
    create: var game = new FizzBuzz(1, 3)
    threads:
      Number: game.number(n -> print("" + n))
      FizzBuzz: game.fizzBuzz(() -> print("fizzbuzz"))
      Buzz: game.buzz(() -> print("buzz"))
      Fizz: game.fizz(() -> print("fizz"))
    prints: 1 2 fizz
  - about: Four threads count to 6, so one word follows another.
    create: var game = new FizzBuzz(1, 6)
    threads:
      Fizz: game.fizz(() -> print("fizz"))
      Buzz: game.buzz(() -> print("buzz"))
      FizzBuzz: game.fizzBuzz(() -> print("fizzbuzz"))
      Number: game.number(n -> print("" + n))
    prints: 1 2 fizz 4 buzz fizz
  - about: Four threads count to 16.
    create: var game = new FizzBuzz(1, 16)
    threads:
      Number: game.number(n -> print("" + n))
      FizzBuzz: game.fizzBuzz(() -> print("fizzbuzz"))
      Buzz: game.buzz(() -> print("buzz"))
      Fizz: game.fizz(() -> print("fizz"))
    prints: 1 2 fizz 4 buzz fizz 7 8 fizz buzz 11 fizz 13 14 fizzbuzz 16
  - about: Four threads count to 5, so Buzz prints the last word.
    large: true
    create: var game = new FizzBuzz(1, 5)
    threads:
      Number: game.number(n -> print("" + n))
      FizzBuzz: game.fizzBuzz(() -> print("fizzbuzz"))
      Buzz: game.buzz(() -> print("buzz"))
      Fizz: game.fizz(() -> print("fizz"))
    prints: 1 2 fizz 4 buzz
  - about: Four threads count to 15, so FizzBuzz prints the last word.
    large: true
    create: var game = new FizzBuzz(1, 15)
    threads:
      Fizz: game.fizz(() -> print("fizz"))
      Buzz: game.buzz(() -> print("buzz"))
      FizzBuzz: game.fizzBuzz(() -> print("fizzbuzz"))
      Number: game.number(n -> print("" + n))
    prints: 1 2 fizz 4 buzz fizz 7 8 fizz buzz 11 fizz 13 14 fizzbuzz
  - about: Four threads count to 301.
    large: true
    create: var game = new FizzBuzz(1, 301)
    threads:
      Fizz: game.fizz(() -> print("fizz"))
      Buzz: game.buzz(() -> print("buzz"))
      FizzBuzz: game.fizzBuzz(() -> print("fizzbuzz"))
      Number: game.number(n -> print("" + n))
    prints: (\d*1 \d*2 fizz \d*4 buzz fizz \d*7 \d*8 fizz buzz \d*1 fizz \d*3 \d*4 fizzbuzz \d*6 \d*7 fizz \d*9 buzz fizz \d*2 \d*3 fizz buzz \d*6 fizz \d*8 \d*9 fizzbuzz ){10}301
  - about: Number starts first, and the others start 12 seconds late.
    large: true
    create: var game = new FizzBuzz(1, 4)
    threads:
      Fizz: repeat(96, i -> pause(125)); game.fizz(() -> print("fizz"))
      Buzz: repeat(96, i -> pause(125)); game.buzz(() -> print("buzz"))
      FizzBuzz: repeat(96, i -> pause(125)); game.fizzBuzz(() -> print("fizzbuzz"))
      Number: game.number(n -> print("" + n))
    prints: 1 2 fizz 4
  - about: Fizz starts first, and the others start 12 seconds late.
    large: true
    create: var game = new FizzBuzz(1, 4)
    threads:
      Fizz: game.fizz(() -> print("fizz"))
      Buzz: repeat(96, i -> pause(125)); game.buzz(() -> print("buzz"))
      FizzBuzz: repeat(96, i -> pause(125)); game.fizzBuzz(() -> print("fizzbuzz"))
      Number: repeat(96, i -> pause(125)); game.number(n -> print("" + n))
    prints: 1 2 fizz 4
  - about: Buzz starts first, and the others start 12 seconds late.
    large: true
    create: var game = new FizzBuzz(1, 5)
    threads:
      Fizz: repeat(96, i -> pause(125)); game.fizz(() -> print("fizz"))
      Buzz: game.buzz(() -> print("buzz"))
      FizzBuzz: repeat(96, i -> pause(125)); game.fizzBuzz(() -> print("fizzbuzz"))
      Number: repeat(96, i -> pause(125)); game.number(n -> print("" + n))
    prints: 1 2 fizz 4 buzz
  - about: FizzBuzz starts first, and the others start 12 seconds late.
    large: true
    create: var game = new FizzBuzz(1, 15)
    threads:
      Fizz: repeat(96, i -> pause(125)); game.fizz(() -> print("fizz"))
      Buzz: repeat(96, i -> pause(125)); game.buzz(() -> print("buzz"))
      FizzBuzz: game.fizzBuzz(() -> print("fizzbuzz"))
      Number: repeat(96, i -> pause(125)); game.number(n -> print("" + n))
    prints: 1 2 fizz 4 buzz fizz 7 8 fizz buzz 11 fizz 13 14 fizzbuzz
  - about: Fizz B waits for game b while four threads play game a.
    promise: No shared state
    large: true
    create: var a = new FizzBuzz(1, 3); var b = new FizzBuzz(1, 5); var done = new Phaser(4)
    threads:
      Fizz B: b.fizz(() -> print("fizz"))
      Fizz A: a.fizz(() -> print("fizz")); done.arriveAndAwaitAdvance()
      Buzz: a.buzz(() -> print("buzz")); done.arriveAndAwaitAdvance(); b.buzz(() -> print("buzz"))
      FizzBuzz: a.fizzBuzz(() -> print("fizzbuzz")); done.arriveAndAwaitAdvance(); b.fizzBuzz(() -> print("fizzbuzz"))
      Number: a.number(n -> print("" + n)); done.arriveAndAwaitAdvance(); b.number(n -> print("" + n))
    prints: 1 2 fizz 1 2 fizz 4 buzz
