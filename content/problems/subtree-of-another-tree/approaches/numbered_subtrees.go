package solution

import "slices"

// subtree is a node's value and the numbers of both children.
type subtree struct{ value, left, right int }

func isSubtree(root *TreeNode, subRoot *TreeNode) bool {
	numbers := map[subtree]int{}
	wanted := numberAll(subRoot, numbers)[subRoot]
	for _, number := range numberAll(root, numbers) {
		if number == wanted {
			return true
		}
	}
	return false
}

// numberAll numbers all subtrees, so that equal ones get the same number.
func numberAll(root *TreeNode, numbers map[subtree]int) map[*TreeNode]int {
	nodes := []*TreeNode{root} // parents before their children
	for i := 0; i < len(nodes); i++ {
		node := nodes[i]
		if node.Left != nil {
			nodes = append(nodes, node.Left)
		}
		if node.Right != nil {
			nodes = append(nodes, node.Right)
		}
	}
	number := map[*TreeNode]int{nil: 0}
	for _, node := range slices.Backward(nodes) {
		key := subtree{node.Val, number[node.Left], number[node.Right]}
		if _, ok := numbers[key]; !ok {
			numbers[key] = len(numbers) + 1
		}
		number[node] = numbers[key]
	}
	return number
}
