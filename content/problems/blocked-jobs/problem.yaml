name: Blocked Jobs
difficulty: easy
category: trees-and-graphs
topics: [graphs, topological-sort]
aliases: [stuck jobs, circular dependency, toposort, kahn]
signature: "blockedJobs(n: int, dependencies: int[][]) -> int[]"
checker: exact
complexity: {time: n, space: n, n: jobs plus dependencies}
bound:
  time: V + E
  space: V + E
  variables: {V: the number of jobs, E: the number of dependencies}
limits: {python_skips: 0}
pictures:
  dependencies: {shape: edges, directed: true, row: to from, nodes: n, note: arrows lead from a job to those that wait for it}
