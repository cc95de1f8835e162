// Wrong: gives every integer a weight of 1.
import java.util.*;

class Solution {
    int depthSumInverse(List<NestedInteger> nestedList) {
        int total = 0;
        int runningSum = 0;
        List<NestedInteger> level = nestedList;
        while (!level.isEmpty()) {
            List<NestedInteger> nextLevel = new ArrayList<>();
            for (NestedInteger element : level) {
                if (element.isInteger()) {
                    runningSum += element.getInteger();
                } else {
                    nextLevel.addAll(element.getList());
                }
            }
            total += runningSum;
            runningSum = 0;
            level = nextLevel;
        }
        return total;
    }
}
