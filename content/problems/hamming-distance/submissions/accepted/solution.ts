function hammingDistance(first: bigint[], second: bigint[]): number {
  let distance = 0;
  for (let i = 0; i < first.length; i++) {
    const different = first[i] ^ second[i];
    distance += bitCount(Number(different >> 32n)) + bitCount(Number(different & 0xffffffffn));
  }
  return distance;
}

// JavaScript has no bit count of its own. This one adds up 32 bits in larger and larger groups.
function bitCount(word: number): number {
  const twos = (word & 0x55555555) + ((word >>> 1) & 0x55555555);
  const fours = (twos & 0x33333333) + ((twos >>> 2) & 0x33333333);
  const bytes = (fours & 0x0f0f0f0f) + ((fours >>> 4) & 0x0f0f0f0f);
  return Math.imul(bytes, 0x01010101) >>> 24;
}
