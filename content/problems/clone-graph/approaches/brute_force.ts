// Collects the originals in a list, and finds each copy by its position there.
function cloneGraph(node: GraphNode | null): GraphNode | null {
  if (!node) return null;
  const originals = [node];
  const copies = [new GraphNode(node.val)];
  // Both lists grow during the loop.
  for (let i = 0; i < originals.length; i++) {
    for (const neighbor of originals[i].neighbors) {
      if (!originals.includes(neighbor)) {
        originals.push(neighbor);
        copies.push(new GraphNode(neighbor.val));
      }
      copies[i].neighbors.push(copies[originals.indexOf(neighbor)]);
    }
  }
  return copies[0];
}
