// Wrong: fails on every nonempty graph, for example because it returns original nodes.
package solution

func cloneGraph(node *GraphNode) *GraphNode {
	return node
}
