function multiply(num1: string, num2: string): string {
  const digits = new Array<number>(num1.length + num2.length).fill(0);
  for (let i = num1.length - 1; i >= 0; i--) {
    for (let j = num2.length - 1; j >= 0; j--) {
      const sum = digits[i + j + 1] + Number(num1[i]) * Number(num2[j]);
      digits[i + j + 1] = sum % 10;
      digits[i + j] += Math.floor(sum / 10);
    }
  }
  const start = digits.findIndex((digit) => digit !== 0);
  return start === -1 ? "0" : digits.slice(start).join("");
}
