package onsite.catalog;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.catalog.file.UnreadableFileException;
import onsite.catalog.file.UntrustedFolder;
import onsite.exercise.ExerciseTeaser;
import onsite.exercise.Slug;

/// Reads the optional `question.txt` and `picture.svg` from the folder of any kind of exercise.
///
/// @param teaser without the parts that are missing or invalid
public record TeaserReader(ExerciseTeaser teaser, List<Diagnostic> diagnostics) {
    static final String QUESTION = "question.txt";
    static final String PICTURE = "picture.svg";

    private static final Pattern SVG = Pattern.compile("(?s)<svg [^>]*viewBox=\"0 0 160 80\"[^>]*>(.*)</svg>");

    /// Pictures are inlined into pages unescaped, so only plain shapes are allowed.
    private static final Pattern SHAPE =
            Pattern.compile("<(?:path|rect|circle|ellipse)(?:\\s+(?:class|d|x|y|width|height|r|rx|ry|cx|cy"
                    + "|transform)=\"[\\w\\s.,()-]*\"){1,12}\\s*/>");

    public TeaserReader {
        diagnostics = List.copyOf(diagnostics);
    }

    /// @param kind the folder of all such exercises, such as `threads`
    public static TeaserReader read(Path contentRoot, String kind, Slug exercise) {
        Path shown = Path.of(kind, exercise.text());
        return read(contentRoot.resolve(shown), shown);
    }

    /// @param dir the exercise's folder
    /// @param shown that folder's path as shown in diagnostics
    public static TeaserReader read(Path dir, Path shown) {
        var diagnostics = new Diagnostics();
        return new TeaserReader(read(dir, shown, diagnostics), diagnostics.all());
    }

    static ExerciseTeaser read(Path dir, Path shown, Diagnostics diagnostics) {
        String question = "";
        String picture = "";
        try {
            question = question(text(dir, QUESTION));
        } catch (UnreadableFileException e) {
            diagnostics.add(shown.resolve(QUESTION), e);
        }
        try {
            picture = shapes(text(dir, PICTURE));
        } catch (UnreadableFileException e) {
            diagnostics.add(shown.resolve(PICTURE), e);
        }
        return new ExerciseTeaser(question, picture);
    }

    private static String text(Path dir, String name) throws UnreadableFileException {
        UntrustedFolder folder = UntrustedFolder.open(dir);
        return folder.has(name) ? folder.read(name).strip() : "";
    }

    private static String question(String text) throws UnreadableFileException {
        if (text.contains("\n")) {
            throw new UnreadableFileException(2, "the question has several lines: write only one");
        }
        int length = text.codePointCount(0, text.length());
        if (length > ExerciseTeaser.QUESTION_CHARACTERS_MAX) {
            throw new UnreadableFileException(
                    1,
                    "the question has " + length + " characters: shorten it to "
                            + ExerciseTeaser.QUESTION_CHARACTERS_MAX);
        }
        return text;
    }

    private static String shapes(String text) throws UnreadableFileException {
        if (text.isEmpty()) {
            return "";
        }
        Matcher svg = SVG.matcher(text);
        if (!svg.matches() || !SHAPE.matcher(svg.group(1)).replaceAll("").isBlank()) {
            throw new UnreadableFileException(
                    0,
                    "write <svg viewBox=\"0 0 160 80\"> with only <path/>, <rect/>, <circle/> and"
                            + " <ellipse/> inside, and no colors or styles");
        }
        return svg.group(1).strip();
    }
}
