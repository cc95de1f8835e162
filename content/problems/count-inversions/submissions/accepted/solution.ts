function countInversions(times: number[]): number {
  const buffer = new Array<number>(times.length).fill(0);

  // Merge sort from `from` (inclusive) to `to` (exclusive). Returns the number of inversions.
  function sort(from: number, to: number): number {
    if (to - from < 2) return 0;
    const middle = Math.floor((from + to) / 2);
    let inversions = sort(from, middle) + sort(middle, to);
    let left = from;
    let right = middle;
    for (let i = from; i < to; i++) {
      if (right === to || (left < middle && times[left] <= times[right])) {
        buffer[i] = times[left++];
      } else {
        inversions += middle - left; // everything left in the left half is larger
        buffer[i] = times[right++];
      }
    }
    for (let i = from; i < to; i++) times[i] = buffer[i];
    return inversions;
  }

  return sort(0, times.length);
}
