stages:
- approach: Keep jobs in a priority queue by due time, and check its head when a worker asks, skipping canceled jobs. Scanning also works. A common
    mistake waits for the first job and misses a newer one due earlier.
  facts:
  - question: Which due job goes first?
    answer: The job that's been due longest goes first. Jobs within 250 milliseconds of each other may go in either order.
    phrasings:
    - Does the order matter?
    - What about ties?
  - question: Can a job be canceled twice?
    answer: Canceling an already canceled job returns `true` again.
    phrasings:
    - What does a second cancel return?
    - Is canceling idempotent?
  - question: Can an overdue job be canceled?
    answer: A job can be canceled until a worker takes it, even if it's overdue.
    phrasings:
    - When is it too late to cancel?
    - What if a worker took the job?
- approach: Lease the job when it's taken, count the attempt, and set the retry time as if the worker will die. Check holder and deadline on reports.
    Counting only reported failures retries a worker-killing job forever.
  facts:
  - question: Does a late report count?
    answer: An attempt ends after 2 seconds, with up to 250 milliseconds of slack. Later reports get `false` and change nothing.
    phrasings:
    - What if a worker finishes too late?
    - How strict are the 2 seconds?
  - question: When does the retry wait begin?
    answer: The wait begins when the worker calls `fail` or its 2 seconds end, whichever comes first.
    phrasings:
    - What does backoff count from?
    - When has an attempt failed?
  - question: Is jitter required?
    answer: Jitter is optional, and may add up to half of each wait.
    phrasings:
    - Can I randomize the wait?
    - How much jitter is allowed?
- approach: Append the job's state with absolute times after every change, and sync before replying. Replay it on restart. Common mistakes are
    saving the delay instead of the due time and not saving that a worker took the job.
  facts:
  - question: What if a crash leaves a request without a reply?
    answer: A request that a crash leaves without a reply must take effect completely or not at all.
    phrasings:
    - Must an unconfirmed request count?
    - Can a request partly take effect?
  - question: Does time pass while the server is down?
    answer: The clock keeps running, and deadlines stay where they would have been without the crash.
    phrasings:
    - Does the clock reset?
    - Do delays start over?
  - question: What if a job is scheduled again?
    answer: If you already know the job, in any state, reply and change nothing.
    phrasings:
    - Can schedule requests repeat?
    - Does a repeat reset the job?
  followUps:
  - question: Can a job still run twice?
    answer: It can, because a slow worker may continue after its lease ends. Jobs need to be idempotent.
  - question: Why add jitter?
    answer: Jobs that fail together would retry together and overload the recovering service. Jitter spreads them out.
