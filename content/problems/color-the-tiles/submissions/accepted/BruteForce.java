import java.util.ArrayList;
import java.util.List;

/// Paints the blank tiles in every possible way, and checks each finished row.
class Solution {
    List<String> colorTiles(String tiles) {
        List<String> found = new ArrayList<>();
        paint(tiles, found);
        return found;
    }

    private void paint(String row, List<String> found) {
        int blank = row.indexOf('?');
        if (blank >= 0) {
            for (char color : "rgb".toCharArray()) {
                paint(row.substring(0, blank) + color + row.substring(blank + 1), found);
            }
        } else if (!row.contains("rr") && !row.contains("gg") && !row.contains("bb")) {
            found.add(row);
        }
    }
}
