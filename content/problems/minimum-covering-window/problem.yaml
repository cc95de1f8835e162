name: Minimum Covering Window
difficulty: hard
category: arrays-and-strings
topics: [strings, sliding-window, hash-map, two-pointers]
aliases: [Minimum Window Substring, LeetCode 76, smallest window]
signature: "minimumWindow(trace: string, required: string) -> string"
knownAs: minWindow
checker: any-valid
complexity: {time: n, space: "1", n: letters of both strings}
