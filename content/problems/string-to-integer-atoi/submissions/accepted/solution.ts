const INT_MIN = -(2 ** 31);
const INT_MAX = 2 ** 31 - 1;

function myAtoi(s: string): number {
  let i = 0;
  while (s[i] === " ") i++;
  const sign = s[i] === "-" ? -1 : 1;
  if (s[i] === "-" || s[i] === "+") i++;
  let value = 0;
  for (; i < s.length && s[i] >= "0" && s[i] <= "9"; i++) {
    const longer = value * 10 + sign * Number(s[i]);
    value = Math.max(INT_MIN, Math.min(longer, INT_MAX));
  }
  return value;
}
