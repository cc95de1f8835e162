// Wrong: fails on every nonempty graph, for example because it changes the original nodes.
package solution

func cloneGraph(node *GraphNode) *GraphNode {
	copies := map[int]*GraphNode{}
	var clone func(*GraphNode) *GraphNode
	clone = func(n *GraphNode) *GraphNode {
		if n.Val < 0 {
			return copies[n.Val]
		}
		c := &GraphNode{Val: n.Val}
		n.Val = -1 - n.Val
		copies[n.Val] = c
		for _, other := range n.Neighbors {
			c.Neighbors = append(c.Neighbors, clone(other))
		}
		return c
	}
	if node == nil {
		return nil
	}
	return clone(node)
}
