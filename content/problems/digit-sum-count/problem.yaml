name: Numbers with a Digit Sum
difficulty: medium
category: dynamic-programming
topics: [math, dynamic-programming, digit-dp]
aliases: [Count of Integers, digit sum]
similarTo: [LeetCode 2719]
signature: "countNumbers(queries: long[][]) -> long[]"
checker: exact
complexity: {time: n, space: "1", n: "queries, of numbers with at most nineteen digits"}
