// Tarjan's algorithm for bridges, without recursion.
function criticalLinks(servers: number, links: number[][]): number[] {
  // Adjacency lists: the indices of each server's links.
  const linksOf: number[][] = Array.from({ length: servers }, () => []);
  for (const [link, [a, b]] of links.entries()) {
    linksOf[a].push(link);
    linksOf[b].push(link);
  }
  const next = new Int32Array(servers); // index into linksOf
  const found = new Int32Array(servers); // discovery order, starting at 1; 0 for unvisited servers
  // Low-link: smallest discovery number reachable from this subtree by one back edge.
  const low = new Int32Array(servers);
  const path: number[][] = []; // each server, and the link that leads to it
  const critical = links.map(() => false);
  let count = 0;

  function enter(server: number, link: number): void {
    found[server] = low[server] = ++count;
    path.push([server, link]);
  }

  function leave(): void {
    const [server, link] = path.pop()!;
    if (path.length === 0) return; // the root of the search
    const [above] = path[path.length - 1];
    low[above] = Math.min(low[above], low[server]);
    critical[link] = low[server] === found[server];
  }

  for (let start = 0; start < servers; start++) {
    if (found[start] === 0) enter(start, -1); // the start has no link
    while (path.length > 0) {
      const [server, incoming] = path[path.length - 1];
      if (next[server] === linksOf[server].length) {
        leave();
        continue;
      }
      const link = linksOf[server][next[server]++];
      const neighbor = links[link][0] === server ? links[link][1] : links[link][0];
      if (found[neighbor] === 0) {
        enter(neighbor, link);
      } else if (link !== incoming) {
        // A back edge, which may be a parallel link.
        low[server] = Math.min(low[server], found[neighbor]);
      }
    }
  }
  return [...links.keys()].filter((link) => critical[link]);
}
