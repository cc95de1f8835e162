import java.util.HashMap;
import java.util.List;
import java.util.Map;

// Wrong: assumes both regions have the same depth.
class Solution {
    String findSmallestRegion(List<List<String>> regions, String region1, String region2) {
        Map<String, String> parent = new HashMap<>();
        for (List<String> row : regions) {
            for (String child : row.subList(1, row.size())) {
                parent.put(child, row.get(0));
            }
        }
        while (!region1.equals(region2)) {
            region1 = parent.getOrDefault(region1, region1);
            region2 = parent.getOrDefault(region2, region2);
        }
        return region1;
    }
}
