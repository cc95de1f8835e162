class DetectSquares {
  private readonly copies = new Map<number, Map<number, number>>(); // by x, then y

  add(point: number[]): void {
    const [x, y] = point;
    if (!this.copies.has(x)) this.copies.set(x, new Map());
    this.copies.get(x)!.set(y, this.copiesAt(x, y) + 1);
  }

  count(point: number[]): number {
    const [x, y] = point;
    let squares = 0;
    for (const [oppositeX, column] of this.copies) {
      for (const [oppositeY, opposite] of column) {
        if (oppositeX !== x && Math.abs(oppositeX - x) === Math.abs(oppositeY - y)) {
          squares += opposite * this.copiesAt(oppositeX, y) * this.copiesAt(x, oppositeY);
        }
      }
    }
    return squares;
  }

  private copiesAt(x: number, y: number): number {
    return this.copies.get(x)?.get(y) ?? 0;
  }
}
