# Every topic in the guide's 17 chapters, with where to learn and practice it. The public syllabus is generated from
# this file, so use plain topic names that make sense on their own.
#
# An item needs at least one of `learn`, `practice`, and `problems`. `learn` and `practice` each take up to three
# entries. An entry is an ID, such as lesson:retries or lab:raft, or the path of a Markdown page or a deck from the
# repository's root. `problems` takes the slugs of coding problems.
sections:
  - chapter: The hiring process
    name: Stages
    items:
      - name: Phone screens, onsites, and the hiring decision
        learn: [docs/debriefs.md]
        practice: [docs/mock-interviews.md]
      - name: From applications to offers
        learn: [content/cards/offers.yaml, docs/job-search.md]
  - chapter: The hiring process
    name: Types of rounds
    items:
      - name: Online assessments
        learn: [lesson:online-assessment]
        practice: [docs/mock-interviews.md]
      - name: Bug squash rounds
        learn: [docs/exercises.md]
        practice: [squash:letters, squash:bill-splitter, squash:kalends-reminders]
      - name: API integration rounds
        learn: [docs/exercises.md, lesson:api-styles]
        practice: [integration:order-history, integration:refunds, question:paginated-sync]
      - name: Code review rounds
        learn: [docs/exercises.md]
        practice: [question:review-order-lookup, question:review-money-transfer, question:review-token-bucket]
      - name: Tasks that grow level by level
        learn: [docs/exercises.md, lesson:next-requirement]
        practice: [levels:wallets, levels:stockroom, levels:spreadsheet]
      - name: Rounds with an AI assistant
        learn: [docs/exercises.md]

  - chapter: Coding fundamentals
    name: The coding round
    items:
      - name: Clarify, plan, code, and test
        learn: [lesson:coding-round, content/cards/interview.yaml]
        practice: [docs/mock-interviews.md]
        problems: [summary-ranges, string-to-integer-atoi]
      - name: Time and space complexity
        learn: [lesson:big-o, content/cards/algorithms.yaml]
        problems: [implement-queue-using-stacks, powx-n]
      - name: Two sum
        learn: [lesson:hashing, docs/first-problem.md]
        problems: [two-sum]
  - chapter: Coding fundamentals
    name: Data structures
    items:
      - name: Arrays and strings
        learn: [lesson:two-pointers, lesson:prefix-sums]
        problems: [best-time-to-buy-and-sell-stock, rotate-array, longest-common-prefix, spiral-matrix]
      - name: Hash tables
        learn: [lesson:hashing]
        problems: [valid-anagram, group-anagrams, longest-consecutive]
      - name: Linked lists
        learn: [lesson:linked-lists]
        problems: [reverse-list, merge-two-sorted-lists, remove-nth-from-end, lru-cache]
      - name: Stacks and queues
        learn: [lesson:stacks]
        problems: [valid-brackets, min-stack, evaluate-postfix, design-circular-queue]
      - name: Trees
        learn: [lesson:trees]
        problems: [tree-depth, level-order, valid-search-tree, lowest-common-ancestor-of-a-binary-tree]
      - name: Heaps
        learn: [lesson:heaps]
        problems: [last-stone-weight, k-closest-points-to-origin, merge-k-lists, find-median-from-data-stream]
  - chapter: Coding fundamentals
    name: Common patterns
    items:
      - name: Sliding window
        learn: [lesson:sliding-window]
        problems: [max-window-sum, longest-unique-substring, minimum-covering-window, duplicate-in-window]
      - name: Two pointers
        learn: [lesson:two-pointers]
        problems: [remove-duplicates-sorted, compact-slots, three-sum, container-most-water, valid-palindrome]
      - name: Fast and slow pointers
        learn: [lesson:linked-lists, content/cards/algorithms.yaml]
        problems: [linked-list-cycle, cycle-start, middle-of-list, palindrome-list]
      - name: Binary search
        learn: [lesson:binary-search]
        problems: [insert-position, find-range, search-rotated, integer-square-root, ship-capacity]
      - name: Prefix sums
        learn: [lesson:prefix-sums]
        problems: [range-sums, subarray-sum, product-except-self]
      - name: Monotonic stacks
        learn: [lesson:monotonic-stack]
        problems: [final-prices-with-a-special-discount-in-a-shop, next-warmer, largest-rectangle]
      - name: Sorting
        learn: [lesson:sorting]
        problems: [h-index, sort-colors, sort-list, count-inversions]
      - name: Intervals
        learn: [lesson:intervals]
        problems: [meeting-rooms, merge-intervals, insert-interval, meeting-rooms-ii]
      - name: Greedy algorithms
        learn: [lesson:greedy]
        problems: [jump-game, partition-labels, gas-station]
  - chapter: Coding fundamentals
    name: Recursion and dynamic programming
    items:
      - name: Recursion
        learn: [lesson:recursion]
        problems: [swap-pairs, fast-power, tower-of-hanoi]
      - name: Depth-first search
        learn: [lesson:dfs]
        problems: [flood-fill, max-area-of-island, clone-graph]
      - name: Backtracking
        learn: [lesson:backtracking]
        problems: [permutations, generate-parentheses, word-search, n-queens-boards]
      - name: Memoization
        learn: [lesson:memoization]
        problems: [climbing-stairs, decode-ways, word-break]
      - name: Bottom-up dynamic programming
        learn: [lesson:dynamic-programming]
        problems: [min-cost-climbing-stairs, max-subarray, longest-increasing-subsequence]
      - name: DP on grids and two strings
        learn: [lesson:grids-and-two-strings]
        problems: [minimum-path-sum, longest-common-subsequence, edit-distance]
      - name: Knapsack
        learn: [lesson:knapsack]
        problems: [knapsack, partition-equal-subset, coin-change, target-sum]

  - chapter: Advanced algorithms
    name: Bit manipulation
    items:
      - name: Check, set, clear, and toggle a bit
        learn: [lesson:bits]
        problems: [permission-bits]
      - name: Counting set bits
        learn: [lesson:bits]
        problems: [bit-count, counting-bits, hamming-distance]
      - name: "XOR: the single number"
        learn: [lesson:bits]
        problems: [single-number]
      - name: "XOR: the missing number"
        learn: [lesson:bits]
        problems: [missing-number]
      - name: Subset generation
        learn: [lesson:backtracking, lesson:bits]
        problems: [subsets]
      - name: Power of two
        learn: [lesson:bits]
        problems: [power-of-two]
  - chapter: Advanced algorithms
    name: Graphs
    items:
      - name: Breadth-first search (unweighted shortest path)
        learn: [lesson:graphs, content/handouts/graph-algorithms.md]
        problems: [shortest-hops, grid-islands]
      - name: Topological sort (Kahn's algorithm and DFS)
        learn: [lesson:topological-sort]
        problems: [course-order, can-finish]
      - name: Dijkstra's algorithm
        learn: [lesson:shortest-paths]
        problems: [network-delay, shortest-route, network-delay-time]
      - name: Dijkstra's algorithm that also returns the path
        learn: [lesson:shortest-paths]
        problems: [shortest-route]
      - name: Bellman-Ford (negative weights)
        learn: [lesson:shortest-paths, content/handouts/graph-algorithms.md]
        problems: [negative-links, arbitrage]
      - name: Floyd-Warshall (all pairs)
        learn: [content/handouts/graph-algorithms.md]
        problems: [all-pairs-latency]
      - name: Minimum spanning tree (Kruskal's or Prim's algorithm)
        learn: [lesson:union-find, content/handouts/graph-algorithms.md, content/cards/algorithms.yaml]
        problems: [minimum-spanning-tree, connecting-cities-with-minimum-cost]
      - name: Union-find with path compression and union by rank
        learn: [lesson:union-find]
        problems: [connected-components, redundant-connection]
      - name: Cycle detection with DFS or union-find
        learn: [lesson:topological-sort, lesson:union-find]
        problems: [can-finish, redundant-connection]
      - name: Strongly connected components (Tarjan's or Kosaraju's algorithm)
        learn: [content/handouts/graph-algorithms.md, content/cards/algorithms.yaml]
        problems: [strongly-connected-components]
  - chapter: Advanced algorithms
    name: Strings
    items:
      - name: Knuth-Morris-Pratt
        learn: [content/cards/algorithms.yaml]
        problems: [pattern-occurrences, find-the-index-of-the-first-occurrence-in-a-string]
      - name: "Trie: insert, search, find a prefix, and delete"
        learn: [lesson:tries, content/cards/algorithms.yaml]
        problems: [trie, word-dictionary, implement-trie-prefix-tree]
      - name: "Trie: autocomplete"
        learn: [lesson:tries]
        problems: [autocomplete]
      - name: "Trie: palindrome pairs"
        learn: [lesson:tries]
        problems: [palindrome-pairs, palindrome-pairs-by-index]
      - name: Suffix array
        problems: [suffix-array]
      - name: LCP array and longest repeated substring
        problems: [longest-repeated-substring]
      - name: Burrows-Wheeler transform
        problems: [burrows-wheeler]
  - chapter: Advanced algorithms
    name: Advanced dynamic programming
    items:
      - name: "Bitmask DP: traveling salesman"
        learn: [lesson:bits, lesson:dynamic-programming, content/cards/algorithms.yaml]
        problems: [travelling-salesman, shortest-path-visiting-all]
      - name: "Bitmask DP: assignments and games"
        learn: [lesson:bits, lesson:memoization, content/cards/algorithms.yaml]
        problems: [exam-seating, pick-game]
      - name: Digit DP
        learn: [lesson:memoization]
        problems: [digit-sum-count]
      - name: "Tree DP: maximum independent set"
        learn: [lesson:trees, lesson:dynamic-programming]
        problems: [tree-independent-set]
      - name: "Tree DP: diameter"
        learn: [lesson:trees]
        problems: [tree-diameter]
      - name: Interval DP
        learn: [lesson:memoization, lesson:dynamic-programming]
        problems: [merging-stones]
  - chapter: Advanced algorithms
    name: Geometry
    items:
      - name: Convex hull
        learn: [content/cards/algorithms.yaml]
        problems: [convex-hull]
      - name: Segment intersection
        learn: [content/cards/algorithms.yaml]
        problems: [segment-intersection]

  - chapter: System design
    name: The design round
    items:
      - name: From requirements to a deep dive
        learn: [lesson:design-round, docs/system-design.md]
        practice: [design:url-shortener, design:webhook-delivery]
      - name: Back-of-the-envelope estimates
        learn: [lesson:estimates, content/cards/capacity.yaml]
        practice: [design:url-shortener]
  - chapter: System design
    name: Building blocks
    items:
      - name: DNS, TCP, TLS, and HTTP
        learn: [lesson:networking]
        practice: [design:distributed-crawler, design:chat-system]
      - name: REST, gRPC, and WebSockets
        learn: [lesson:api-styles]
        practice: [integration:order-history, integration:mirror-contacts]
      - name: Authentication
        learn: [lesson:authentication]
        practice: [integration:night-billing, design:webhook-delivery]
      - name: Load balancing
        learn: [lesson:load-balancing, content/cards/distributed-systems.yaml]
        practice: [design:chat-system]
      - name: Replication
        learn: [lesson:replication]
        practice: [lab:like-counter, lab:group-chat]
      - name: Sharding and consistent hashing
        learn: [lesson:sharding]
        practice: [lab:growing-cache, question:sharding-key]
      - name: Monoliths and microservices
        learn: [lesson:monoliths-and-services]
        practice: [design:order-processing]
      - name: Object storage and CDNs
        learn: [lesson:object-storage-and-cdns]
        practice: [integration:upload-archive, design:video-streaming]
      - name: Fan-out on write or on read
        learn: [lesson:queues, worked:news-feed]
        practice: [design:news-feed]
      - name: Choosing a database
        learn: [lesson:choosing-a-database, content/handouts/databases.md]
        practice: [design:payment-processing, design:metrics-alerts]
      - name: Full-text search
        learn: [lesson:search]
        practice: [design:search-engine, design:stay-search]
      - name: Geohashes and quadtrees
        learn: [lesson:geospatial-indexes]
        practice: [design:nearby-drivers, question:geohash-or-quadtree]
      - name: Running in several regions
        learn: [lesson:multi-region]
        practice: [lab:like-counter, design:payment-processing]
      - name: Retrieval for LLMs
        learn: [lesson:retrieval-for-llms]
        practice: [design:search-engine, design:recommendations]
  - chapter: System design
    name: Classic designs
    items:
      - name: URL shortener
        learn: [worked:url-shortener]
        practice: [design:url-shortener, docs/incidents.md]
      - name: News feed
        learn: [worked:news-feed]
        practice: [design:news-feed, docs/incidents.md]
      - name: Chat
        learn: [worked:chat-system]
        practice: [design:chat-system, docs/incidents.md]
      - name: Video streaming
        learn: [worked:video-streaming]
        practice: [design:video-streaming, docs/incidents.md]
      - name: Ride hailing
        learn: [worked:ride-hailing]
        practice: [design:ride-hailing, docs/incidents.md]
      - name: Distributed cache
        learn: [worked:distributed-cache]
        practice: [design:distributed-cache, docs/incidents.md]
      - name: Rate limiter
        learn: [lesson:rate-limiting, worked:rate-limiter]
        practice: [design:rate-limiter, lab:shared-rate-limiter, docs/incidents.md]
      - name: Search engine
        learn: [worked:search-engine]
        practice: [design:search-engine, docs/incidents.md]

  - chapter: Behavioral interviews
    name: Telling your stories
    items:
      - name: The STAR method
        learn: [lesson:telling-a-story, content/cards/interview.yaml]
        practice: [docs/questions.md]
      - name: Amazon's Leadership Principles
        learn: [lesson:leadership-principles]
        practice: [question:customer-before-plan, question:did-more-with-less, question:larger-than-asked]
      - name: Project deep dives
        learn: [lesson:project-deep-dive]
        practice: [question:system-you-know-best, question:decision-you-regret, question:migration]
  - chapter: Behavioral interviews
    name: Common questions
    items:
      - name: Leading a project
        learn: [lesson:telling-a-story]
        practice: [question:led-a-project]
      - name: Persuading someone
        learn: [lesson:telling-a-story]
        practice: [question:convinced-somebody]
      - name: Disagreeing with your manager
        learn: [lesson:conflict-and-failure]
        practice: [question:disagreed-with-manager, question:committed-anyway]
      - name: Your hardest problem
        learn: [lesson:telling-a-story, lesson:project-deep-dive]
        practice: [question:hardest-problem]
      - name: Owning a mistake
        learn: [lesson:conflict-and-failure]
        practice: [question:made-a-mistake, question:learnt-from-failure]
      - name: Handling ambiguity
        learn: [lesson:telling-a-story]
        practice: [question:handled-ambiguity, question:decided-with-little-data]
      - name: Helping a teammate
        learn: [lesson:telling-a-story]
        practice: [question:helped-a-teammate, question:helped-somebody-grow]
      - name: Conflict with a coworker
        learn: [lesson:conflict-and-failure]
        practice: [question:conflict-with-coworker]
      - name: Taking critical feedback
        learn: [lesson:conflict-and-failure]
        practice: [question:critical-feedback]

  - chapter: Backend knowledge
    name: Concurrency
    items:
      - name: Race conditions and locks
        learn: [lesson:races-and-deadlocks, content/cards/concurrency.yaml]
        practice: [kata:running-average, kata:hit-counter, question:lost-increments]
      - name: Deadlock
        learn: [lesson:races-and-deadlocks, content/cards/concurrency.yaml]
        practice: [kata:dining-philosophers, kata:money-transfer, question:deadlock-conditions]
      - name: Livelock and starvation
        learn: [content/cards/concurrency.yaml]
        practice: [kata:polite-diners, kata:narrow-bridge]
      - name: Producers and consumers
        learn: [content/cards/concurrency.yaml]
        practice: [kata:bounded-queue, kata:job-queue]
      - name: Thread-safe LRU cache
        learn: [content/cards/concurrency.yaml]
        practice: [kata:lru-cache, question:safe-lru-cache]
      - name: Token bucket
        learn: [lesson:rate-limiting, content/cards/concurrency.yaml]
        practice: [kata:token-bucket]
  - chapter: Backend knowledge
    name: Distributed systems
    items:
      - name: The CAP theorem and quorums
        learn: [lesson:replication, content/cards/distributed-systems.yaml]
        practice: [lab:like-counter, question:cap-theorem, question:quorums]
      - name: Eventual consistency and CRDT counters
        learn: [lesson:replication, content/cards/distributed-systems.yaml]
        practice: [lab:like-counter, question:eventual-consistency]
      - name: Leader election and Raft
        learn: [lesson:consensus, content/cards/distributed-systems.yaml]
        practice: [lab:raft, lab:only-one-writer, question:raft-leader]
      - name: Paxos
        learn: [lesson:consensus, content/cards/distributed-systems.yaml]
      - name: Two-phase commit
        learn: [lesson:sagas, content/cards/transactions.yaml]
        practice: [lab:two-banks, question:two-phase-commit]
      - name: Sagas
        learn: [lesson:sagas, content/cards/transactions.yaml]
        practice: [lab:book-a-trip]
  - chapter: Backend knowledge
    name: Databases
    items:
      - name: B-trees and LSM trees
        learn: [lesson:indexes, content/cards/storage.yaml]
        practice: [lab:b-tree, lab:lsm-tree, question:btree-or-lsm]
      - name: Write-ahead logs and durability
        learn: [lesson:durability, content/cards/storage.yaml]
        practice: [lab:power-failure]
      - name: Isolation levels and MVCC
        learn: [lesson:isolation, content/cards/transactions.yaml, content/handouts/databases.md]
        practice: [lab:transactions, question:mvcc-snapshots, question:isolation-levels]
      - name: PostgreSQL
        learn: [lesson:postgresql]
        practice: [design:booking-system, design:job-scheduler]
      - name: DynamoDB and Cassandra
        learn: [lesson:dynamodb-and-cassandra]
        practice: [design:chat-system, design:recommendations]
  - chapter: Backend knowledge
    name: SQL
    items:
      - name: Joins and NULL
        learn: [lesson:joins-and-null]
        practice: [sql:not-referred-by-ann, sql:orders-with-names, sql:monthly-leaderboard]
      - name: Window functions
        learn: [lesson:window-functions]
        practice: [sql:three-failures-in-a-row, sql:longest-login-streak, sql:split-logins-into-sessions]
      - name: Indexes and query plans
        learn: [lesson:query-plans]
        practice: [sql:a-customers-orders, sql:sign-in-by-email, sql:one-index-three-queries]
  - chapter: Backend knowledge
    name: Caching
    items:
      - name: Cache levels and hit ratios
        learn: [lesson:caching, content/cards/caching.yaml]
        practice: [design:video-streaming, question:eviction-policies]
      - name: Cache-aside, TTLs, and invalidation
        learn: [lesson:cache-invalidation, content/cards/caching.yaml]
        practice: [lab:old-price, kata:expiring-cache, question:cache-invalidation]
      - name: Write-through, write-behind, and refresh-ahead
        learn: [lesson:cache-invalidation, content/cards/caching.yaml]
        practice: [lab:write-later, question:cache-patterns]
      - name: Cache stampedes
        learn: [lesson:caching, content/cards/caching.yaml]
        practice: [kata:single-flight, question:cache-stampede]
      - name: Redis leaderboards and locks
        learn: [lesson:redis, content/cards/caching.yaml]
        practice: [lab:only-one-writer, design:rate-limiter]
  - chapter: Backend knowledge
    name: Queues and events
    items:
      - name: Queues and publish-subscribe
        learn: [lesson:queues, content/cards/messaging.yaml]
        practice: [kata:topic, lab:delayed-jobs, question:queue-or-log]
      - name: Kafka, RabbitMQ, and SQS
        learn: [lesson:message-brokers, content/cards/messaging.yaml]
        practice: [lab:small-kafka]
      - name: Delivery guarantees and idempotency
        learn: [lesson:idempotency, content/cards/messaging.yaml]
        practice: [lab:ship-once, question:delivery-guarantees, question:outbox]
      - name: Message ordering
        learn: [lesson:message-brokers, content/cards/messaging.yaml]
        practice: [lab:small-kafka, question:message-order]
      - name: Poison messages and dead-letter queues
        learn: [lesson:queues, content/cards/messaging.yaml]
        practice: [question:poison-messages]
      - name: A million events a second
        learn: [worked:event-pipeline, content/cards/messaging.yaml]
        practice: [design:event-pipeline]

  - chapter: Object-oriented design
    name: Principles
    items:
      - name: From requirements to classes
        learn: [lesson:next-requirement, content/cards/object-design.yaml]
        practice: [docs/object-designs.md]
      - name: Single responsibility
        learn: [lesson:solid, content/cards/object-design.yaml]
        practice: [object:cafe-receipts]
      - name: Open-closed principle
        learn: [lesson:solid, content/cards/object-design.yaml]
        practice: [object:parcel-rates]
      - name: Liskov substitution
        learn: [lesson:solid, content/cards/object-design.yaml]
        practice: [object:savings-accounts]
      - name: Interface segregation
        learn: [lesson:solid, content/cards/object-design.yaml]
        practice: [object:smart-home]
      - name: Dependency inversion
        learn: [lesson:solid, content/cards/object-design.yaml]
        practice: [object:order-updates]
  - chapter: Object-oriented design
    name: Design patterns
    items:
      - name: Singleton
        learn: [content/cards/object-design.yaml]
        practice: [object:ticket-numbers]
      - name: Factory
        learn: [content/cards/object-design.yaml]
        practice: [object:bike-rental]
      - name: Observer
        learn: [content/cards/object-design.yaml]
        practice: [object:stock-news]
      - name: Strategy
        learn: [content/cards/object-design.yaml]
        practice: [object:jukebox]
      - name: State
        learn: [content/cards/object-design.yaml]
        practice: [object:vending-machine]
  - chapter: Object-oriented design
    name: Classic designs
    items:
      - name: Parking lot
        learn: [lesson:next-requirement, content/cards/object-design.yaml]
        practice: [object:parking-lot, question:parking-lot]
      - name: Elevator
        learn: [lesson:next-requirement, content/cards/object-design.yaml]
        practice: [object:elevator, question:elevator]
      - name: Chat rooms and messages
        learn: [lesson:next-requirement]
        practice: [object:chat, question:chat-objects]
      - name: Library
        learn: [lesson:next-requirement]
        practice: [object:library, question:library]
      - name: Card games and chess
        learn: [lesson:next-requirement]
        practice: [object:deck-of-cards, object:chess]
      - name: Hotel rooms and movie tickets
        learn: [lesson:next-requirement]
        practice: [object:hotel-reservation, object:movie-tickets]
      - name: Ride sharing
        learn: [lesson:next-requirement]
        practice: [object:ride-sharing, question:ride-sharing]
      - name: Vending machine
        learn: [lesson:next-requirement]
        practice: [object:vending-machine, question:vending-machine]

  - chapter: Running in production
    name: Debugging
    items:
      - name: Memory leaks
        learn: [lesson:profiling, content/cards/production.yaml]
        practice: [docs/incidents.md, question:memory-grows]
      - name: High latency
        learn: [lesson:profiling, lesson:reading-metrics]
        practice: [docs/incidents.md, question:slow-service]
  - chapter: Running in production
    name: Incidents and reliability
    items:
      - name: Responding to an incident
        learn: [lesson:reading-metrics, content/cards/production.yaml]
        practice: [docs/incidents.md, question:service-is-down]
      - name: Blameless postmortems
        learn: [content/cards/production.yaml]
        practice: [docs/incidents.md, question:outage-you-lived]
      - name: Timeouts, bulkheads, and circuit breakers
        learn: [lesson:timeouts, content/cards/production.yaml]
        practice: [kata:call-with-deadline, question:review-circuit-breaker, docs/incidents.md]
      - name: Retries and backoff
        learn: [lesson:retries]
        practice: [lab:ship-once, docs/incidents.md]
      - name: Safe deployments
        learn: [lesson:deployments, content/cards/production.yaml]
        practice: [question:deploy-without-downtime, docs/incidents.md]
  - chapter: Running in production
    name: Observability
    items:
      - name: Structured logs
        learn: [content/cards/production.yaml]
        practice: [docs/incidents.md]
      - name: Metrics and Prometheus
        learn: [content/cards/production.yaml, worked:metrics-alerts]
        practice: [design:metrics-alerts, docs/incidents.md]
      - name: Distributed tracing
        learn: [content/cards/production.yaml, lesson:profiling]
        practice: [docs/incidents.md]
      - name: Golden signals, RED, and USE
        learn: [lesson:reading-metrics, content/cards/production.yaml]
        practice: [docs/incidents.md]
      - name: SLOs and error budgets
        learn: [content/cards/production.yaml]
        practice: [question:slo-and-alerts]
  - chapter: Running in production
    name: Capacity
    items:
      - name: Capacity planning and load tests
        learn: [lesson:estimates, content/cards/capacity.yaml]
        practice: [docs/incidents.md]

  - chapter: Preparing for a company
    name: Large tech companies
    items:
      - name: Google
        learn: [worked:search-engine, docs/plan.md]
        practice: [design:search-engine, question:someone-knew-better, docs/mock-interviews.md]
        problems: [course-order, word-search, critical-links]
      - name: Meta
        learn: [worked:news-feed, worked:chat-system]
        practice: [design:news-feed, question:greatest-impact, docs/mock-interviews.md]
        problems: [subarray-sum, kth-largest, merge-intervals]
      - name: Amazon
        learn: [lesson:leadership-principles]
        practice: [question:customer-before-plan, object:parking-lot, docs/mock-interviews.md]
        problems: [lru-cache, merge-k-lists, grid-islands]
      - name: Apple
        learn: [lesson:bits, worked:distributed-cache]
        practice: [question:stack-and-heap, question:cache-lines, docs/mock-interviews.md]
        problems: [permission-bits, reverse-list, sort-colors]
      - name: Microsoft
        learn: [worked:url-shortener, worked:chat-system]
        practice: [design:url-shortener, object:elevator, docs/mock-interviews.md]
        problems: [add-two-numbers, valid-search-tree, spiral-matrix]
      - name: Netflix
        learn: [worked:video-streaming, worked:event-pipeline]
        practice: [design:video-streaming, question:decided-alone, docs/mock-interviews.md]
        problems: [time-map, recent-requests, top-k-frequent]
  - chapter: Preparing for a company
    name: Uber
    items:
      - name: Matching riders with nearby drivers
        learn: [worked:ride-hailing, worked:nearby-drivers, lesson:geospatial-indexes]
        practice: [design:ride-hailing, design:nearby-drivers]
      - name: Surge pricing
        learn: [worked:surge-pricing]
        practice: [design:surge-pricing]
      - name: Route planning
        learn: [worked:route-planning, lesson:shortest-paths]
        practice: [design:route-planning, question:routing-at-scale]
        problems: [shortest-route, cheapest-flights-within-k-stops]
  - chapter: Preparing for a company
    name: Airbnb
    items:
      - name: Searching for stays
        learn: [worked:stay-search]
        practice: [design:stay-search]
      - name: Booking
        learn: [worked:booking-system]
        practice: [design:booking-system]
      - name: Availability calendars
        learn: [worked:availability-calendar, worked:booking-system, worked:stay-search]
        practice: [design:availability-calendar]
      - name: Price suggestions
        learn: [worked:price-suggestions]
        practice: [design:price-suggestions]
      - name: Product trade-offs and A/B tests
        practice: [question:hosts-against-guests, question:metric-fell, question:ab-test]
  - chapter: Preparing for a company
    name: LinkedIn
    items:
      - name: Feeds and messaging
        learn: [worked:news-feed, worked:chat-system]
        practice: [design:news-feed, design:chat-system]
      - name: The connections graph
        learn: [worked:connections-graph, lesson:graphs]
        practice: [design:connections-graph, sql:people-you-may-know]
        problems: [shortest-hops, connected-components]
      - name: Recommendations
        learn: [worked:recommendations]
        practice: [design:recommendations]
  - chapter: Preparing for a company
    name: Stripe
    items:
      - name: Payment processing
        learn: [worked:payment-processing]
        practice: [design:payment-processing, integration:reconcile-payouts]
      - name: Idempotent APIs
        learn: [worked:idempotent-api, lesson:idempotency]
        practice: [design:idempotent-api, integration:refunds]
      - name: Transactions across services
        learn: [worked:transfer-between-services, lesson:sagas]
        practice: [design:transfer-between-services, lab:two-banks]
      - name: Webhook delivery
        learn: [worked:webhook-delivery]
        practice: [design:webhook-delivery, question:webhook-receiver]
  - chapter: Preparing for a company
    name: Coinbase
    items:
      - name: Crypto exchange
        learn: [worked:crypto-exchange]
        practice: [design:crypto-exchange]
      - name: Crypto wallet
        learn: [worked:crypto-wallet]
        practice: [design:crypto-wallet]
      - name: Blockchain forks
        learn: [worked:chain-reorganisations, worked:crypto-wallet]
        practice: [design:chain-reorganisations, question:fork-and-balance]
      - name: Verifying transactions
        learn: [worked:transaction-verification, worked:crypto-wallet]
        practice: [design:transaction-verification, question:keys-and-signatures]
  - chapter: Preparing for a company
    name: Startups
    items:
      - name: Startup interviews
        learn: [lesson:project-deep-dive, worked:url-shortener]
        practice: [design:url-shortener, question:cut-scope, docs/mock-interviews.md]
        problems: [two-sum, lru-cache, time-map]

  - chapter: Programming languages
    name: Python
    items:
      - name: Mutable defaults and late binding
        learn: [content/cards/python.yaml]
      - name: collections, itertools, and functools
        learn: [content/cards/python.yaml]
      - name: Comprehensions, unpacking, and generators
        learn: [content/cards/python.yaml]
      - name: Decorators, context managers, and variable arguments
        learn: [content/cards/python.yaml]
      - name: How Python creates objects
        learn: [content/cards/python.yaml]
      - name: Faster code with built-ins, sets, and join
        learn: [content/cards/python.yaml, lesson:profiling]
      - name: The GIL and asyncio
        learn: [content/cards/python.yaml]
        practice: [question:threads-or-events, question:lost-increments]
  - chapter: Programming languages
    name: Go
    items:
      - name: Slices and loop variables
        learn: [content/cards/go.yaml]
      - name: Interfaces, nil, and method receivers
        learn: [content/cards/go.yaml]
      - name: Errors, defer, and recover
        learn: [content/cards/go.yaml]
      - name: Goroutines, channels, select, and mutexes
        learn: [content/cards/go.yaml]
        practice: [kata:ping-pong, kata:bounded-queue]
      - name: Contexts and cancellation
        learn: [content/cards/go.yaml]
        practice: [kata:call-with-deadline]
      - name: Worker pools
        learn: [content/cards/go.yaml]
        practice: [kata:worker-pool]
      - name: Fan-out and fan-in
        learn: [content/cards/go.yaml]
        practice: [kata:parallel-map]
      - name: Preallocation, strings.Builder, and benchmarks
        learn: [content/cards/go.yaml]
  - chapter: Programming languages
    name: Java
    items:
      - name: Equality, overflow, collections, and streams
        learn: [content/cards/java.yaml]
      - name: Atomics, volatile, and virtual threads
        learn: [content/cards/java.yaml]
        practice: [kata:hit-counter, kata:striped-map]

  - chapter: Common mistakes
    name: In your code
    items:
      - name: Off-by-one errors, edge cases, and overflow
        learn: [content/handouts/mistakes.md]
        practice: [docs/debug.md]
      - name: Unproven greedy choices and hidden loops
        learn: [content/handouts/mistakes.md, lesson:greedy, lesson:big-o]
  - chapter: Common mistakes
    name: In the interview
    items:
      - name: Coding too soon, going silent, and skipping tests
        learn: [lesson:coding-round, content/cards/interview.yaml]
        practice: [docs/mock-interviews.md, docs/debriefs.md]
      - name: Designing before you know the requirements
        learn: [lesson:design-round, content/cards/interview.yaml]
        practice: [docs/system-design.md]
      - name: Vague stories
        learn: [lesson:telling-a-story, lesson:conflict-and-failure]
        practice: [docs/questions.md]

  - chapter: Offers and negotiation
    name: Understanding an offer
    items:
      - name: Total compensation
        learn: [lesson:reading-an-offer, content/cards/offers.yaml]
        practice: [docs/offers.md]
      - name: Stock grants and vesting
        learn: [lesson:reading-an-offer, content/cards/offers.yaml]
        practice: [docs/offers.md]
      - name: Comparing offers
        learn: [lesson:reading-an-offer]
        practice: [docs/offers.md]
  - chapter: Offers and negotiation
    name: Negotiating
    items:
      - name: What to ask for, and how to answer objections
        learn: [lesson:negotiating, content/cards/offers.yaml]
        practice: [docs/offers.md]
      - name: Writing a counteroffer
        learn: [lesson:negotiating]
        practice: [docs/offers.md]

  - chapter: Pay and equity
    name: Market pay
    items:
      - name: Pay by level and location
        learn: [lesson:negotiating, content/cards/offers.yaml]
      - name: Finding salary data
        learn: [docs/offers.md]
  - chapter: Pay and equity
    name: Startup equity
    items:
      - name: Options, dilution, and liquidation preferences
        learn: [lesson:reading-an-offer, content/cards/offers.yaml]
        practice: [docs/offers.md]
      - name: 409A valuations
        learn: [lesson:reading-an-offer, content/cards/offers.yaml]
      - name: What to ask a startup
        learn: [lesson:reading-an-offer]

  - chapter: After the interview
    name: Following up
    items:
      - name: Thank-you notes and status checks
        learn: [docs/job-search.md]
      - name: Asking for feedback, and applying again
        learn: [docs/job-search.md]
  - chapter: After the interview
    name: Several offers at once
    items:
      - name: Competing offers and deadline extensions
        learn: [lesson:negotiating, content/cards/offers.yaml]
        practice: [docs/job-search.md, docs/offers.md]

  - chapter: Nerves and confidence
    name: Interview day
    items:
      - name: The last days before an interview
        learn: [docs/plan.md]
      - name: Staying calm when you're stuck
        learn: [lesson:coding-round, content/cards/interview.yaml]
        practice: [docs/mock-interviews.md]
  - chapter: Nerves and confidence
    name: Self-doubt
    items:
      - name: Impostor feelings and a list of wins
        learn: [content/handouts/reading.md]
      - name: Learning from a bad round
        learn: [docs/debriefs.md]
        practice: [docs/mock-interviews.md]

  - chapter: Study resources
    name: What to work through
    items:
      - name: Blind 75, Grind 75, NeetCode 150, and Top Interview 150
        learn: [content/handouts/reading.md]
        practice: [docs/lessons.md]
      - name: Books, courses, and sites
        learn: [content/handouts/reading.md]
      - name: Mock interviews with people
        learn: [content/handouts/reading.md]
        practice: [docs/mock-interviews.md]

  - chapter: Planning your study
    name: Your schedule
    items:
      - name: A plan for three weeks or three months
        learn: [docs/plan.md]
      - name: A daily routine with reviews
        learn: [docs/plan.md]
        practice: [docs/lessons.md]
      - name: Knowing when you're ready
        learn: [docs/grades.md]
        practice: [docs/mock-interviews.md]
