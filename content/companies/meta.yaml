name: Meta
focus:
  - name: Coding
    meaning: Solving problems fast, and more than one per round.
  - name: System design
    meaning: Scaling to billions of users. This matters most for senior roles.
  - name: Product sense
    meaning: Knowing why a feature is worth building. Backend engineers sometimes get these questions, too.
style:
  - The pace is fast, with several problems in one round.
  - You write code in a real editor, not on a whiteboard.
  - The more senior the role, the more the design round counts.
basis:
  rounds: typical
  note: We don't have Meta's exact rounds, so these are the ones most large companies have. Coding rounds have
    two problems, because Meta expects you to solve several, and there's a question about product sense.
rounds:
  - phase: screen
    type: coding
    name: Coding
    also: [behavioral]
    minutes: 45
    questions: 2
    difficulty: [easy, medium]
    lookedFor:
      - Two finished problems, at about 20 minutes each.
      - The approach and its complexity before any code.
  - phase: onsite
    type: coding
    minutes: 45
    questions: 2
    difficulty: [medium, hard]
    lookedFor:
      - Speed without careless mistakes. The second problem counts, too.
      - Finding bugs by tracing an example through the code.
  - phase: onsite
    type: assisted
    minutes: 60
    lookedFor:
      - Fixing a bug, adding a feature, and then making it scale, in code that somebody else wrote.
      - Checking what the assistant writes, and being able to explain it.
  - phase: onsite
    type: design
    minutes: 60
    lookedFor:
      - Estimates for a product with billions of users.
      - Leading the conversation, and going deep in one or two areas without being asked.
  - phase: onsite
    type: behavioral
    also: [cross-functional]
    minutes: 45
    lookedFor:
      - Impact in numbers, and a clear personal contribution.
      - Handling conflicts well, and what came of them.
tips:
  - Practice solving two medium problems in 40 minutes until it feels normal.
  - Don't polish your first solution while the second problem is waiting.
  - Practice in a real editor, with the shortcuts you'll have on the day.
  - For the design round, know how feeds and messaging work at scale.
  - Be ready to say who a feature helps, and how you'd know that it does.
typical:
  # Chosen to match the focus above.
  topics: [arrays, strings, hash-map, two-pointers, sliding-window, trees]
  problems: [product-except-self, subarray-sum, longest-unique-substring, kth-largest, top-k-frequent,
    valid-palindrome, three-sum, merge-intervals, lowest-common-ancestor-of-a-binary-tree, subsets]
  themes: [impact, teamwork, problem-solving, social, product]
  questions: [news-feed, chat-system, url-shortener, video-streaming]
facts:
  - says: One of the two onsite coding rounds is an hour in a small codebase with an AI assistant.
    year: 2026
    from: guides
  - says: Employees work in the office three days a week. At Instagram in the US, it's five from February
      2026.
    year: 2025
    from: news
