function backspaceCompare(s: string, t: string): boolean {
  let i = survivorBefore(s.length, s);
  let j = survivorBefore(t.length, t);
  while (i >= 0 && j >= 0 && s[i] === t[j]) {
    i = survivorBefore(i, s);
    j = survivorBefore(j, t);
  }
  return i < 0 && j < 0;
}

// The index of the last letter before `end` that isn't deleted, or -1.
function survivorBefore(end: number, keys: string): number {
  let i = end - 1;
  let backspaces = 0;
  while (i >= 0 && (backspaces > 0 || keys[i] === "#")) {
    backspaces += keys[i] === "#" ? 1 : -1;
    i--;
  }
  return i;
}
