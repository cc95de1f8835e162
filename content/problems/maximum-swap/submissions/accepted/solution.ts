function maximumSwap(num: number): number {
  const digits = [...String(num)].map(Number);
  const last = Array.from({ length: 10 }, (_, digit) => digits.lastIndexOf(digit));
  for (let i = 0; i < digits.length; i++) {
    for (let larger = 9; larger > digits[i]; larger--) {
      const j = last[larger];
      if (j > i) {
        [digits[i], digits[j]] = [digits[j], digits[i]];
        return Number(digits.join(""));
      }
    }
  }
  return num;
}
