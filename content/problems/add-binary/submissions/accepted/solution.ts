function addBinary(a: string, b: string): string {
  const reversed: number[] = [];
  let carry = 0;
  for (let i = 0; i < Math.max(a.length, b.length) || carry > 0; i++) {
    const sum = digit(a, i) + digit(b, i) + carry;
    reversed.push(sum % 2);
    carry = Math.floor(sum / 2);
  }
  return reversed.reverse().join("");
}

// The i-th digit from the right, or 0 if the number is shorter.
function digit(bits: string, i: number): number {
  return i < bits.length ? Number(bits[bits.length - 1 - i]) : 0;
}
