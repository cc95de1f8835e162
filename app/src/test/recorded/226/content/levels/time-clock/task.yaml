name: Time clock
order: 5
difficulty: medium
topics: [payments, intervals, hash-map, design]
aliases: [payroll, working hours, shifts, overtime, salary]
class: TimeClock
levels:
  - title: Clock in and out
    minutes: 10
    methods:
      - "clockIn(time: int, worker: string) -> boolean"
      - "clockOut(time: int, worker: string) -> int"
      - "hoursWorked(time: int, worker: string) -> int"
    clarifications:
      - question: Does a shift count before it's finished?
        answer: A shift counts only once the worker has clocked out.
    hints:
      - Keep each finished shift with its start and end. A total alone can't say when the work was done.
  - title: Longest hours
    minutes: 15
    methods:
      - "longestHours(time: int, start: int, end: int, limit: int) -> list<string>"
    clarifications:
      - question: What if a shift is only partly in the period?
        answer: Only its hours inside the period count.
    hints:
      - A shift overlaps the period from the later of the two starts to the earlier of the two ends. That can be no time at all.
  - title: Rates and pay
    minutes: 25
    methods:
      - "setRate(time: int, worker: string, rate: int, start: int) -> void"
      - "payFor(time: int, worker: string, start: int, end: int) -> int"
    clarifications:
      - question: Can a rate start in the past?
        answer: A rate can start in the past or in the future, even in the middle of a shift.
    hints:
      - A raise can arrive after the shift that it applies to. When is the earliest that you can compute pay?
      - There are at most 2,000 hours. Go through the ones that were worked, and look up the rate for each.
  - title: Overtime and corrections
    minutes: 40
    methods:
      - "setWeeklyHours(time: int, worker: string, hours: int) -> void"
      - "correctShift(time: int, worker: string, oldStart: int, start: int, end: int) -> boolean"
    clarifications:
      - question: Do hours before the pay period count toward overtime?
        answer: All hours of finished shifts in the same week count, whatever period you're asked about.
    hints:
      - Making Monday's shift longer can turn some of Friday's hours into overtime. What can you still store?
      - Go through all of the worker's hours in order of time, count them for each week, and add up only those in the period.
