import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

/// The size of a scale test is the number of characters in its answer.
public final class Tests implements TestSuite {
    private static final int TILES_MAX = 40;
    private static final int ROWS_MAX = 10_000;

    @Override
    public void define(Suite suite) {
        suite.edge("one blank tile", "?");
        suite.edge("one painted tile", "g");
        suite.edge("two blank tiles", "??");
        suite.edge("a painted tile on the left", "r?");
        suite.edge("a painted tile on the right", "?b");
        suite.edge("between two equal colors", "g?g");
        suite.edge("between two different colors", "r?b");
        suite.edge("a finished row with equal ends", "rgbr");
        suite.edge("a painted tile after several blank ones", "????r");
        suite.edge("the longest finished row", "rgbg".repeat(10));
        suite.random("short rows", 50, r -> input(row(r, r.between(1, 6), "rgb???")));
        suite.random("mostly blank rows", 15, r -> input(row(r, r.between(6, 8), "rgb??????")));
        suite.random("mostly painted rows", 15, r -> input(row(r, r.between(9, 14), "rgbrgbrgb?")));
        suite.extreme("twenty blank tiles with few options", "r?g?".repeat(10));
        suite.extreme("twelve blank tiles in a row", "?".repeat(12));
        suite.scale("more and more rows", doubling(TILES_MAX << 9, 5), Tests::longest);
    }

    /// Blanks out a tile that would match its painted neighbor.
    private static String row(Rand r, int length, String alphabet) {
        return r.word(length, alphabet).replaceAll("([rgb])\\1", "$1?");
    }

    /// Starts with alternating colors. Each blank tile is between equal colors, and doubles the
    /// answer.
    private static Input longest(Rand r, int characters) {
        int blanks = 31 - Integer.numberOfLeadingZeros(Math.max(1, characters / TILES_MAX));
        char[] tiles = r.pick("rg", "gb", "br").repeat(TILES_MAX / 2).toCharArray();
        for (int pair : r.distinctInts(blanks, 0, TILES_MAX / 2 - 1)) {
            tiles[2 * pair] = '?';
        }
        return input(new String(tiles));
    }

    private static long countRows(String tiles) {
        long[] endingIn = new long[3];
        long total = 1;
        for (char tile : tiles.toCharArray()) {
            for (int color = 0; color < 3; color++) {
                boolean allowed = tile == '?' || tile == "rgb".charAt(color);
                endingIn[color] = allowed ? total - endingIn[color] : 0;
            }
            total = Arrays.stream(endingIn).sum();
        }
        return total;
    }

    static void valid(String tiles) {
        require(
                !tiles.isEmpty() && tiles.length() <= TILES_MAX,
                "there are 1 to 40 tiles, not " + tiles.length());
        require(tiles.matches("[rgb?]*"), "tiles contains only r, g, b and ?");
        require(!tiles.matches(".*(rr|gg|bb).*"), "no two painted neighbors have the same color");
        require(countRows(tiles) <= ROWS_MAX, "the answer has at most 10,000 rows");
    }
}
