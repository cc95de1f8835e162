# What Onsite needs to know about the learning paths. Their order is in chapters.yaml, and their problems in the lessons.
# `after` lists the paths that one builds on. A beginner's plan teaches the `essential` ones first.
# Whoever solves the `placement` problem alone skips the path's lesson and its easy problems.
- {lesson: hashing, essential: true, placement: fruit-into-baskets}
- {lesson: two-pointers, essential: true, placement: fruit-into-baskets}
- {lesson: sliding-window, essential: true, after: [hashing, two-pointers], placement: fruit-into-baskets}
- {lesson: stacks, essential: true, placement: minimum-remove-to-make-valid-parentheses}
- {lesson: monotonic-stack, after: [stacks]}
- {lesson: binary-search, essential: true, placement: find-peak-element}
- {lesson: intervals, after: [sorting]}
- {lesson: linked-lists, essential: true, placement: add-two-numbers}
- {lesson: recursion, essential: true, after: [linked-lists], placement: sum-root-to-leaf-numbers}
- {lesson: trees, essential: true, after: [recursion], placement: sum-root-to-leaf-numbers}
- {lesson: dfs, essential: true, after: [trees], placement: can-finish}
- {lesson: graphs, essential: true, after: [dfs], placement: can-finish}
- {lesson: topological-sort, after: [graphs], placement: can-finish}
- {lesson: heaps, essential: true}
- {lesson: shortest-paths, after: [graphs, heaps]}
- {lesson: union-find, after: [dfs]}
- {lesson: backtracking, after: [recursion]}
- {lesson: memoization, after: [recursion]}
- {lesson: dynamic-programming, after: [memoization]}
- {lesson: grids-and-two-strings, after: [dynamic-programming]}
- {lesson: knapsack, after: [grids-and-two-strings]}
- {lesson: greedy, after: [sorting]}
- {lesson: tries, after: [hashing, trees]}
