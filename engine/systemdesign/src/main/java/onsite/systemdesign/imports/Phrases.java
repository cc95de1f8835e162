package onsite.systemdesign.imports;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// Lists things in the notice after an import.
final class Phrases {
    /// The notice has to fit on the board, and into a response header.
    private static final int NAMES_BYTES_MAX = 350;

    private Phrases() {}

    /// Such as `a, b and c`.
    ///
    /// @param phrases at least one
    static String listed(List<String> phrases) {
        int last = phrases.size() - 1;
        return last == 0
                ? phrases.getFirst()
                : String.join(", ", phrases.subList(0, last)) + " and " + phrases.getLast();
    }

    /// A long list ends like `and 12 more`.
    ///
    /// @param names at least one
    static String names(List<String> names) {
        List<String> shown = new ArrayList<>();
        int bytes = 0;
        for (String name : names) {
            bytes += name.getBytes(StandardCharsets.UTF_8).length + 2;
            if (bytes > NAMES_BYTES_MAX) {
                shown.add((names.size() - shown.size()) + " more");
                break;
            }
            shown.add(name);
        }
        return listed(shown);
    }
}
