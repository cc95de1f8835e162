package solution

import "slices"

// Collects the originals in a list, and finds each copy by its position there.
func cloneGraph(node *Node) *Node {
	if node == nil {
		return nil
	}
	originals := []*Node{node}
	copies := []*Node{{Val: node.Val}}
	for i := 0; i < len(originals); i++ { // both lists grow during the loop
		for _, neighbor := range originals[i].Neighbors {
			position := slices.Index(originals, neighbor)
			if position < 0 {
				position = len(originals)
				originals = append(originals, neighbor)
				copies = append(copies, &Node{Val: neighbor.Val})
			}
			copies[i].Neighbors = append(copies[i].Neighbors, copies[position])
		}
	}
	return copies[0]
}
