function pyramidTransition(bottom: string, allowed: string[]): boolean {
  const tops = new Map<string, string>();
  for (const pattern of allowed) {
    const base = pattern.slice(0, 2);
    tops.set(base, (tops.get(base) ?? "") + pattern[2]);
  }
  const tried = new Set<string>();

  function build(rest: string, above: string): boolean {
    if (rest.length === 1) return above === "" || build(above, "");
    const state = `${rest}/${above}`;
    if (tried.has(state)) return false;
    tried.add(state);
    for (const top of tops.get(rest.slice(0, 2)) ?? "") {
      if (build(rest.slice(1), above + top)) return true;
    }
    return false;
  }

  return build(bottom, "");
}
