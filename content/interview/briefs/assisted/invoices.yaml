stages:
- approach: Month arithmetic builds invalid dates, and rounding sends halves to even. Clamp each boundary, counting from signup, and round halves
    away from zero exactly. Counting from the previous end drifts, and always rounding halves upward breaks credit notes.
  facts:
  - question: Does a period include its end?
    answer: A period includes its start but not its end. The first run on or after its end invoices it.
    phrasings:
    - When is it invoiced?
    - Which period gets the boundary day?
  - question: Is tax computed per line?
    answer: Tax is rounded once, on the sum of the rounded lines.
    phrasings:
    - When is tax rounded?
    - What is tax based on?
  - question: Must a credit note match the charge?
    answer: A credit note must cancel a charge exactly.
    phrasings:
    - Can a refund be a cent off?
    - What does a full refund leave?
  hints:
  - List three periods from January 31. Then round 180.5 and -180.5.
  - Which date should periods count from? What does Python's `round` do with halves?
  - Count months from signup and clamp the day. Round halves away from zero, without floats.
- approach: Find each day's plan, group consecutive equal plans, and round each stretch once. Walking sorted changes also works. Common mistakes
    are using changes in entry order and rounding a daily rate before multiplying.
  facts:
  - question: What if two changes are for the same day?
    answer: Of two changes for the same day, the one entered later wins.
    phrasings:
    - Which change wins?
    - Can a change be taken back?
  - question: Does a free plan get a line?
    answer: Days on a free plan get a line, too.
    phrasings:
    - Can I omit free days?
    - Are free stretches listed?
  - question: What if a customer returns to a plan?
    answer: Each unbroken stretch on one plan gets its own line, in time order.
    phrasings:
    - Is it one line per plan?
    - Do separate stretches merge?
  hints:
  - Schedule a change for March 21, and then one for March 11.
  - Which plan applies on each day, and when should you round?
  - Group consecutive days with the same plan, and round once per group.
- approach: Keep report IDs and daily sums per customer, plus a set of invoiced periods. Calendar-month totals don't line up with periods, and
    running totals in arrival order put late reports in the wrong period.
  facts:
  - question: Do reports arrive in order?
    answer: Reports can arrive late and out of order, and count for the day they name.
    phrasings:
    - Can reports be late?
    - Which day does a report count for?
  - question: Are report ids global?
    answer: Each customer has their own report ids, and only the first report with an id counts.
    phrasings:
    - Can a report repeat?
    - Which duplicate counts?
  - question: Are totals only for whole periods?
    answer: The dashboard can ask for any range of days.
    phrasings:
    - Which ranges are queried?
    - Can a range start on any day?
  hints:
  - Record a thousand reports for one day. What does the next one have to scan?
  - What's the smallest unit that a total needs? What does billing search for?
  - Keep daily sums per customer, and sets of report ids and invoiced periods.
  followUps:
  - question: How would you bill usage reported after its invoice?
    answer: Issued invoices never change, so I'd add an adjustment to the next one.
  - question: How would you keep numbers gapless across servers?
    answer: I'd increment a locked counter in the same transaction that inserts the invoice.
