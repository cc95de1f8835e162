function encode(strs: string[]): string {
  return strs.map((each) => `${each.length}#${each}`).join("");
}

function decode(s: string): string[] {
  const strs: string[] = [];
  let at = 0;
  while (at < s.length) {
    const begin = s.indexOf("#", at) + 1;
    const end = begin + Number(s.slice(at, begin - 1));
    strs.push(s.slice(begin, end));
    at = end;
  }
  return strs;
}
