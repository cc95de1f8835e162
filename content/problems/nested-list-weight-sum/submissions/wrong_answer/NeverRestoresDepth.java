// Wrong: doesn't restore the depth after an inner list ends.
import java.util.*;

class Solution {
    int depthSum(List<NestedInteger> nestedList) {
        return weightedSum(nestedList, 1);
    }

    private int weightedSum(List<NestedInteger> elements, int depth) {
        int total = 0;
        for (NestedInteger element : elements) {
            if (element.isInteger()) {
                total += element.getInteger() * depth;
            } else {
                total += weightedSum(element.getList(), ++depth);
            }
        }
        return total;
    }
}
