function suffixArray(text: string): number[][] {
  const codes = Array.from(text, (character) => character.charCodeAt(0));
  let order = [...codes.keys()].sort((a, b) => codes[a] - codes[b]);
  let rank = ranks(order, codes, 0);
  for (let length = 1; length < text.length; length *= 2) {
    order = sortedByRank(sortedBySecondHalf(order, length), rank);
    rank = ranks(order, rank, length);
  }
  return [order, commonLengths(text, order, rank)];
}

// Sorts the suffixes by their characters after the first `length` ones.
function sortedBySecondHalf(order: number[], length: number): number[] {
  const sorted = Array.from({ length }, (_, i) => order.length - length + i); // no second half
  for (const suffix of order) {
    if (suffix >= length) sorted.push(suffix - length);
  }
  return sorted;
}

// Counting sort. The rank of a suffix is the first index of suffixes with equal keys.
function sortedByRank(suffixes: number[], rank: number[]): number[] {
  const free = suffixes.map((_, i) => i);
  const sorted = new Array<number>(suffixes.length);
  for (const suffix of suffixes) sorted[free[rank[suffix]]++] = suffix;
  return sorted;
}

// Prefix doubling: computes ranks for twice as many characters.
function ranks(order: number[], before: number[], length: number): number[] {
  const rank = new Array<number>(order.length).fill(0);
  for (let position = 1; position < order.length; position++) {
    const a = order[position - 1];
    const b = order[position];
    const bothContinue = Math.max(a, b) + length < order.length;
    const same =
      before[a] === before[b] && bothContinue && before[a + length] === before[b + length];
    rank[b] = same ? rank[a] : position;
  }
  return rank;
}

// Kasai's algorithm. The final rank of a suffix is its position in `order`.
function commonLengths(text: string, order: number[], rank: number[]): number[] {
  const lengths = new Array<number>(text.length).fill(0);
  let common = 0;
  for (let suffix = 0; suffix < text.length; suffix++) {
    if (rank[suffix] === 0) continue;
    const previous = order[rank[suffix] - 1];
    const end = text.length - Math.max(suffix, previous);
    while (common < end && text[suffix + common] === text[previous + common]) common++;
    lengths[rank[suffix]] = common;
    common = Math.max(common - 1, 0); // the next suffix shares at least this much
  }
  return lengths;
}
