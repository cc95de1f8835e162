// Writes each character as a number, and a semicolon after each string.
function encode(strs: string[]): string {
  const parts: string[] = [];
  for (const each of strs) {
    for (const character of each) parts.push(`${character.codePointAt(0)} `);
    parts.push(";");
  }
  return parts.join("");
}

function decode(s: string): string[] {
  const strs: string[] = [];
  // Nothing follows the last semicolon or the last space, so drop the empty part there.
  for (const part of s.split(";").slice(0, -1)) {
    const codes = part.split(" ").slice(0, -1);
    strs.push(codes.map((code) => String.fromCodePoint(Number(code))).join(""));
  }
  return strs;
}
