stages:
- approach: Any lease is accepted while the job runs, and expiry ignores the attempt limit. Match leases to the current attempt, and apply the
    limit on timeout. Comparing worker names, or killing jobs only when claimed, hides the symptoms.
  facts:
  - question: Are worker names unique?
    answer: Names are only for logs. All goroutines on a machine share one.
    phrasings:
    - What is the name for?
    - Can workers share a name?
  - question: How long does a lease last?
    answer: A lease runs out exactly 30 seconds after `Claim` or the last `Extend`.
    phrasings:
    - What does Extend do?
    - When does a lease run out?
  - question: May State lag?
    answer: '`State` must always be up to date, whether or not anybody has called `Claim`.'
    phrasings:
    - Does State depend on Claim?
    - When must the state be current?
  hints:
  - Let a lease expire, claim the job again, and acknowledge with the old lease.
  - What distinguishes the two leases? In which ways can an attempt fail?
  - Compare attempt numbers, and enforce the attempt limit on expiry, too.
- approach: Count each job's unfinished parents, and keep lists of children. Completion releases children, and death spreads through all descendants.
    Common mistakes are waiting for an already finished parent and spreading death only one level.
  facts:
  - question: What if a dependency has already ended?
    answer: A dependency that's done is satisfied. One that's dead makes the new job dead at once.
    phrasings:
    - Can I depend on a finished job?
    - What if it's already dead?
  - question: Can a dependency be listed twice?
    answer: Naming a job twice is harmless.
    phrasings:
    - Are the ids distinct?
    - Is a duplicate an error?
  - question: Does a blocked job hold up younger ones?
    answer: A blocked job lets younger ones run, and keeps its age.
    phrasings:
    - Does it lose its place?
    - Can others overtake it?
  hints:
  - Make a chain of three jobs, and let the first die.
  - Who needs to know when a job ends? What if it ended before its child was added?
  - Count unfinished parents, and propagate completion and death to children.
- approach: Keep runnable jobs in a heap by age, and deadlines in a queue or heap whose stale entries are skipped. Common mistakes are sending
    retries to the back and changing a deadline inside a heap without repairing it.
  facts:
  - question: Does a retry keep its place?
    answer: '`Claim` returns the oldest job that can run, and a retried job keeps its age.'
    phrasings:
    - Which job goes first?
    - Do retries go to the back?
  - question: How many jobs are there?
    answer: Expect 100,000 jobs, with idle workers calling `Claim` all the time.
    phrasings:
    - How large is the import?
    - What load should I expect?
  - question: Must it be thread-safe?
    answer: Many goroutines share one `Queue`.
    phrasings:
    - Can calls overlap?
    - Do workers share the queue?
  hints:
  - Call `Claim` while 100,000 jobs are running. What does it visit?
  - You only need the oldest runnable job and the next deadline.
  - Use a heap by id and a queue of deadlines, skipping outdated entries.
  followUps:
  - question: Can a video still be converted twice?
    answer: A frozen worker can resume after its lease ends, so writing the result must be idempotent or fenced.
  - question: What if leases had different lengths?
    answer: Deadlines would no longer be created in order, so they'd need a heap.
