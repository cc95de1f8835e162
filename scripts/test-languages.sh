#!/bin/sh
# Judges a right solution in each language, with the libraries that come with Onsite. Run it in the folder that has
# `content`. It needs no other script, so it can be piped into a container.
#
#   scripts/test-languages.sh LAUNCHER
set -eu
launcher=$1
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

cat >"$work/solution.go" <<'END'
package solution

import "github.com/emirpasic/gods/maps/treemap"

func twoSum(nums []int, target int) []int {
	indexOf := treemap.NewWithIntComparator()
	for i, num := range nums {
		if partner, ok := indexOf.Get(target - num); ok {
			return []int{partner.(int), i}
		}
		indexOf.Put(num, i)
	}
	return nil
}
END

cat >"$work/solution.js" <<'END'
function twoSum(nums, target) {
  const indexOf = new Map();
  for (const i of _.range(nums.length)) {
    if (indexOf.has(target - nums[i])) return [indexOf.get(target - nums[i]), i];
    indexOf.set(nums[i], i);
  }
}
END

status=0
judge() { # EXERCISE FILE
    if "$launcher" judge --problem "$1" "$2" >"$work/verdict" 2>&1 </dev/null; then
        echo "accepted: ${2##*/}"
    else
        cat "$work/verdict" >&2
        echo "FAILED: ${2##*/}" >&2
        status=1
    fi
}

for file in Solution.java solution.py solution.cpp solution.ts; do
    judge two-sum "content/problems/two-sum/submissions/accepted/$file"
done
judge two-sum "$work/solution.go"
judge two-sum "$work/solution.js"
judge sql:monthly-leaderboard content/sql/monthly-leaderboard/submissions/accepted/Solution.sql
exit $status
