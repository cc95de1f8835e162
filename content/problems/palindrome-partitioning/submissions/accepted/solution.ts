function partition(s: string): string[][] {
  const ways: string[][] = [];
  const pieces: string[] = [];

  // Backtracking: adds `pieces`, continued by each way to split the rest.
  function split(rest: string): void {
    if (rest === "") ways.push([...pieces]);
    for (let end = 1; end <= rest.length; end++) {
      const piece = rest.slice(0, end);
      if (piece === [...piece].reverse().join("")) {
        pieces.push(piece);
        split(rest.slice(end));
        pieces.pop();
      }
    }
  }

  split(s);
  return ways;
}
