clarifications:
  - question: Can I reorder the jobs?
    answer: Jobs start in the order of the array.
    phrasings: ["Should I look for the best schedule?", "Can I run the longest job first?"]
  - question: Which worker takes the job if several are free?
    answer: The workers are identical, so any of them gives the same result.
    phrasings: ["How do I break ties?", "Are all workers equally fast?"]
  - question: Can workers share a job?
    answer: One worker runs each job from start to finish.
    phrasings: ["Can a job be split?", "Can a job be interrupted?"]
hints:
  - Two workers have taken jobs of length 5 and 2. When does the third job start?
  - What's the one number that you need to know about each worker?
  - For each job, you need the smallest of those numbers, and then it changes. How can you find it without a scan?
  - Keep the times when the workers are free in a min-heap. For each job, pop the earliest, add the duration, and push it back.
followUps:
  - question: How would you report which worker runs each job?
    answer: Store pairs of free time and worker number in the heap.
  - question: What if each job has an arrival time?
    answer: Take the jobs in order of arrival. Each one starts at its arrival or at the earliest free time, whichever is later.
signals:
  - Jumps from job to job instead of simulating every second.
  - Puts the earliest free time on top of the heap.
  - Notices that the last job to start may not be the last to finish.
