package solution

import (
	"fmt"
	"slices"
	"strconv"
)

func reverseBits(n int) int {
	padded := []byte(fmt.Sprintf("%032b", n))
	slices.Reverse(padded)
	reversed, _ := strconv.ParseUint(string(padded), 2, 32) // 32 binary digits always parse
	return int(reversed)
}
