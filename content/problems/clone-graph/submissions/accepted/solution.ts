function cloneGraph(node: GraphNode | null): GraphNode | null {
  if (!node) return null;
  const copies = new Map([[node, new GraphNode(node.val)]]);
  // The loop also visits the entries that it adds, so the map is the queue.
  for (const [original, copy] of copies) {
    for (const neighbor of original.neighbors) {
      if (!copies.has(neighbor)) copies.set(neighbor, new GraphNode(neighbor.val));
      copy.neighbors.push(copies.get(neighbor)!);
    }
  }
  return copies.get(node)!;
}
