// Ends each string with a semicolon, and escapes those inside.
function encode(strs: string[]): string {
  return strs.map((each) => each.replaceAll("\\", "\\\\").replaceAll(";", "\\;") + ";").join("");
}

function decode(s: string): string[] {
  const strs: string[] = [];
  let current = "";
  for (let i = 0; i < s.length; i++) {
    if (s[i] === "\\") {
      i++;
      current += s[i];
    } else if (s[i] === ";") {
      strs.push(current);
      current = "";
    } else {
      current += s[i];
    }
  }
  return strs;
}
