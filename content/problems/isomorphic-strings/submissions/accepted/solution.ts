function isIsomorphic(s: string, t: string): boolean {
  const forward = new Map<string, string>();
  const backward = new Map<string, string>();
  for (let i = 0; i < s.length; i++) {
    if (!forward.has(s[i])) forward.set(s[i], t[i]);
    if (!backward.has(t[i])) backward.set(t[i], s[i]);
    if (forward.get(s[i]) !== t[i] || backward.get(t[i]) !== s[i]) return false;
  }
  return true;
}
