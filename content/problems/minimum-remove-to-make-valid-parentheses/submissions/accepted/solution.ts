function minRemoveToMakeValid(s: string): string {
  const deleted = new Array<boolean>(s.length).fill(false);
  const open: number[] = [];
  for (let i = 0; i < s.length; i++) {
    if (s[i] === "(") {
      open.push(i);
    } else if (s[i] === ")") {
      if (open.length === 0) deleted[i] = true;
      else open.pop();
    }
  }
  for (const i of open) deleted[i] = true;
  return [...s].filter((_, i) => !deleted[i]).join("");
}
