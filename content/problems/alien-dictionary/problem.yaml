name: Alien Dictionary
difficulty: hard
category: trees-and-graphs
topics: [strings, graphs, topological-sort]
aliases: [LeetCode 269, alien order, unknown alphabet, collation, toposort, kahn]
signature: "alienOrder(words: string[]) -> string"
knownAs: foreignDictionary
checker: any-valid
complexity: {time: n, space: n, n: letters in all words}
limits: {python_skips: 0}
