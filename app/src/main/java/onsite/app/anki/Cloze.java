package onsite.app.anki;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Cloze deletions: `{{c1::answer}}` and `{{c1::answer::hint}}`, which may be nested.
final class Cloze {
    private static final Pattern OPENING = Pattern.compile("\\{\\{c([1-9][0-9]{0,2})::");

    private Cloze() {}

    /// Returns one card per cloze number, or the note itself if it has no deletions.
    static List<ImportedNote> cards(ImportedNote note) {
        List<MatchResult> openings = OPENING.matcher(note.front()).results().toList();
        if (openings.isEmpty()) {
            return List.of(note);
        }
        return openings.stream()
                .map(opening -> Integer.parseInt(opening.group(1)))
                .distinct()
                .sorted()
                .map(number -> new ImportedNote(
                        note.guid(),
                        number - 1,
                        side(note.front(), openings, number, true),
                        side(note.front(), openings, number, false) + "<p>" + note.back()))
                .toList();
    }

    /// Works from the end, so that inner deletions come first, and earlier offsets stay valid.
    private static String side(String html, List<MatchResult> openings, int number, boolean hides) {
        var text = new StringBuilder(html);
        for (MatchResult opening : openings.reversed()) {
            int end = text.indexOf("}}", opening.end());
            if (end >= 0) {
                String[] parts = text.substring(opening.end(), end).split("::", 2);
                String shown = parts[0];
                if (Integer.parseInt(opening.group(1)) == number) {
                    String hint = parts.length > 1 ? parts[1] : "…";
                    shown = hides ? "[" + hint + "]" : "<b>" + shown + "</b>";
                }
                text.replace(opening.start(), end + 2, shown);
            }
        }
        return text.toString();
    }
}
