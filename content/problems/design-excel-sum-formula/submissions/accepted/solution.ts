class Excel {
  // The keys are the names of cells, such as "B7".
  private readonly values = new Map<string, number>();
  private readonly formulas = new Map<string, string[]>();
  private readonly cache = new Map<string, number>();

  constructor(height: number, width: string) {}

  set(row: number, column: string, val: number): void {
    const cell = column + row;
    this.formulas.delete(cell);
    this.values.set(cell, val);
    this.cache.clear();
  }

  get(row: number, column: string): number {
    const cell = column + row;
    const formula = this.formulas.get(cell);
    if (!formula) return this.values.get(cell) ?? 0;
    if (!this.cache.has(cell)) this.cache.set(cell, this.evaluate(formula));
    return this.cache.get(cell)!;
  }

  sum(row: number, column: string, numbers: string[]): number {
    this.formulas.set(column + row, numbers);
    this.cache.clear();
    return this.get(row, column);
  }

  private evaluate(numbers: string[]): number {
    let total = 0;
    for (const entry of numbers) {
      const [first, last = first] = entry.split(":");
      for (let row = Number(first.slice(1)); row <= Number(last.slice(1)); row++) {
        for (let code = first.charCodeAt(0); code <= last.charCodeAt(0); code++) {
          total += this.get(row, String.fromCharCode(code));
        }
      }
    }
    return total;
  }
}
