function longestCommon(first: string, second: string): number {
  // LCS lengths with each prefix of second.
  const common = new Array<number>(second.length + 1).fill(0);
  for (const letter of first) {
    let diagonal = 0;
    for (let j = 0; j < second.length; j++) {
      const above = common[j + 1];
      common[j + 1] = letter === second[j] ? diagonal + 1 : Math.max(above, common[j]);
      diagonal = above;
    }
  }
  return common[second.length];
}
