const CLOSED = 2 ** 31 - 1;

// Tarjan's algorithm without recursion.
function cyclicGroups(services: number, calls: number[][]): number[][] {
  const callees: number[][] = Array.from({ length: services }, () => []);
  for (const [caller, callee] of calls) callees[caller].push(callee);
  const next = new Int32Array(services); // index of the next call to visit
  const found = new Int32Array(services); // discovery order, starting at 1; 0 if unvisited
  // Low-link: smallest discovery number of a reachable service on the stack.
  const low = new Int32Array(services);
  const group = new Int32Array(services);
  const path: number[] = [];
  const open: number[] = []; // Tarjan's stack: services whose group isn't complete yet
  let count = 0; // discovered services

  function enter(service: number): void {
    found[service] = low[service] = ++count;
    path.push(service);
    open.push(service);
  }

  // Pops the group: all services down to this one.
  function close(service: number): void {
    for (const member of open.splice(open.lastIndexOf(service))) {
      low[member] = CLOSED;
      group[member] = service;
    }
  }

  function searchFrom(start: number): void {
    enter(start);
    while (path.length > 0) {
      const service = path[path.length - 1];
      if (next[service] === callees[service].length) {
        path.pop();
        if (low[service] === found[service]) close(service);
        continue;
      }
      const callee = callees[service][next[service]];
      if (found[callee] === 0) {
        enter(callee); // visit this call again when the callee is done
      } else {
        low[service] = Math.min(low[service], low[callee]);
        next[service]++;
      }
    }
  }

  const members = new Map<number, number[]>(); // in order of the smallest member
  for (let service = 0; service < services; service++) {
    if (found[service] === 0) searchFrom(service);
    if (!members.has(group[service])) members.set(group[service], []);
    members.get(group[service])!.push(service);
  }
  return [...members.values()].filter((list) => list.length > 1);
}
