function permuteUnique(nums: number[]): number[][] {
  const copies = new Map<number, number>();
  for (const num of nums) copies.set(num, (copies.get(num) ?? 0) + 1);
  const orders: number[][] = [];
  const order: number[] = [];

  // Backtracking: adds `remaining` more numbers from the copies that are left.
  function fill(remaining: number): void {
    if (remaining === 0) {
      orders.push([...order]); // copy it, because order keeps changing
      return;
    }
    for (const [num, left] of copies) {
      if (left === 0) continue;
      copies.set(num, left - 1);
      order.push(num);
      fill(remaining - 1);
      order.pop();
      copies.set(num, left);
    }
  }

  fill(nums.length);
  return orders;
}
