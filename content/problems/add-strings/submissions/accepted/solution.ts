function addStrings(num1: string, num2: string): string {
  const digits: number[] = [];
  let i = num1.length - 1;
  let j = num2.length - 1;
  let carry = 0;
  while (i >= 0 || j >= 0 || carry > 0) {
    let sum = carry;
    if (i >= 0) sum += Number(num1[i--]);
    if (j >= 0) sum += Number(num2[j--]);
    digits.push(sum % 10);
    carry = Math.floor(sum / 10);
  }
  return digits.reverse().join("");
}
