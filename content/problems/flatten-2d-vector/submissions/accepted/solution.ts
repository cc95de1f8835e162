class Vector2D {
  private readonly rows: number[][];
  private row = 0;
  private column = 0;

  constructor(vec: number[][]) {
    this.rows = vec;
    this.skipFinishedRows();
  }

  next(): number {
    const value = this.rows[this.row][this.column];
    this.column++;
    this.skipFinishedRows();
    return value;
  }

  hasNext(): boolean {
    return this.row < this.rows.length;
  }

  private skipFinishedRows(): void {
    while (this.row < this.rows.length && this.column === this.rows[this.row].length) {
      this.row++;
      this.column = 0;
    }
  }
}
