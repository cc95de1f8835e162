function intervalIntersection(firstList: number[][], secondList: number[][]): number[][] {
  const shared: number[][] = [];
  let i = 0;
  let j = 0;
  while (i < firstList.length && j < secondList.length) {
    const start = Math.max(firstList[i][0], secondList[j][0]);
    const end = Math.min(firstList[i][1], secondList[j][1]);
    if (start <= end) shared.push([start, end]);
    // Drop the interval that ends first.
    if (firstList[i][1] === end) {
      i++;
    } else {
      j++;
    }
  }
  return shared;
}
