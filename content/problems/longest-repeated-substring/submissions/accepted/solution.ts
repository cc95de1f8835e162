// A state of the suffix automaton: all substrings with the same end positions.
class State {
  readonly length: number; // length of its longest string
  readonly end: number; // where its first occurrence ends
  readonly next: Map<string, State>;
  link: State | null = null; // suffix link; null for the root

  constructor(length: number, end: number, next: Map<string, State>) {
    this.length = length;
    this.end = end;
    this.next = next;
  }
}

function longestDupSubstring(s: string): string {
  const root = new State(0, 0, new Map());
  let whole = root;
  let best = root;
  for (const added of s) {
    whole = extend(whole, added, root);
    const repeated = whole.link!;
    const winsTie = repeated.length === best.length && repeated.end < best.end;
    if (repeated.length > best.length || winsTie) best = repeated;
  }
  return s.slice(best.end - best.length, best.end);
}

// Extends the suffix automaton by one character.
function extend(whole: State, added: string, root: State): State {
  const end = whole.end + 1;
  const longer = new State(end, end, new Map());
  let state: State | null = whole;
  while (state && !state.next.has(added)) {
    state.next.set(added, longer);
    state = state.link;
  }
  if (!state) {
    longer.link = root;
    return longer;
  }
  const seen = state.next.get(added)!;
  if (seen.length === state.length + 1) {
    longer.link = seen;
    return longer;
  }
  // Only the shorter strings of this state also end here, so split the state.
  const shorter = new State(state.length + 1, seen.end, new Map(seen.next));
  shorter.link = seen.link;
  seen.link = shorter;
  longer.link = shorter;
  while (state && state.next.get(added) === seen) {
    state.next.set(added, shorter);
    state = state.link;
  }
  return longer;
}
