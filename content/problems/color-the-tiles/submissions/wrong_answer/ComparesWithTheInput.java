import java.util.ArrayList;
import java.util.List;

// Wrong: lets a tile have the same color as a left neighbor that started out blank.
class Solution {
    List<String> colorTiles(String tiles) {
        List<String> found = new ArrayList<>();
        explore(tiles, new StringBuilder(), found);
        return found;
    }

    private void explore(String tiles, StringBuilder path, List<String> found) {
        int i = path.length();
        if (i == tiles.length()) {
            found.add(path.toString());
            return;
        }
        String options = tiles.charAt(i) == '?' ? "rgb" : tiles.substring(i, i + 1);
        for (char color : options.toCharArray()) {
            if (i > 0 && tiles.charAt(i - 1) == color) {
                continue;
            }
            path.append(color);
            explore(tiles, path, found);
            path.deleteCharAt(i);
        }
    }
}
