stages:
- approach: Keep jobs by name in submission order, each with its status and worker. Scan for the first waiting job, or use a queue. A common mistake
    is deleting finished jobs, which frees their names.
- approach: Order waiting jobs by descending priority, then by submission, and use that order for both taking and searching. A common mistake
    is sending a job to the back when its priority changes.
- approach: Store the current lease and every worker who ever had the job. Compute the status from the time, or expire leases before each call.
    Common mistakes are remembering only the latest worker and reviving finished jobs.
- approach: Store prerequisites and compute whether a job is blocked. Use graph search or transitive sets to reject cycles and cancel dependents.
    Common mistakes are following only direct dependencies and listing jobs that were already canceled.
  followUps:
  - question: How would you handle millions of jobs?
    answer: I'd keep heaps of waiting jobs and lease deadlines, and count each job's unfinished prerequisites.
  - question: Can a job run twice?
    answer: A slow worker can keep going after its lease ends, so jobs should be idempotent.
