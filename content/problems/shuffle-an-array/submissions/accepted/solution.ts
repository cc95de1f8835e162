class Solution {
  private readonly original: number[];

  constructor(nums: number[]) {
    this.original = [...nums];
  }

  reset(): number[] {
    return [...this.original];
  }

  shuffle(): number[] {
    const values = [...this.original];
    for (let i = 0; i < values.length; i++) {
      const j = i + Math.floor(Math.random() * (values.length - i)); // can be i itself
      [values[i], values[j]] = [values[j], values[i]];
    }
    return values;
  }
}
