package onsite.app.platform.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A rule that no page uses is deleted with the last markup that used it.
class StylesheetsTest {
    private static final Path SOURCES = Path.of("src/main");

    /// CodeMirror and its highlighter write these.
    private static final Pattern FOREIGN = Pattern.compile("(cm|tok)-.*");

    private static final Pattern COMMENT = Pattern.compile("(?s)/\\*.*?\\*/");
    private static final Pattern SELECTORS = Pattern.compile("([^{};]++)\\{");
    private static final Pattern CLASS = Pattern.compile("\\.([a-zA-Z][\\w-]*)");

    /// Where code names classes: in an attribute, in a string of nothing but names, as a key in
    /// `classes({…})`, or as the constant of an enum, whose id is its name in lower case.
    private static final List<Pattern> USES = List.of(
            Pattern.compile("class=\\\\?[\"']((?:\\$\\{[^}]*}|[^\"'])*+)"),
            Pattern.compile("(?<!\\w=)[\"`]( ?[a-z][a-z0-9 -]{0,40})(?=[\"`$])"),
            Pattern.compile("\\bclasses\\(\\{([^}]*+)"),
            Pattern.compile("(?m)(?:^ +|, )([A-Z][A-Z_]+)(?=[(,;]|$)"));

    private static List<Path> files(String... endings) throws IOException {
        try (Stream<Path> all = Files.walk(SOURCES)) {
            return all.filter(file -> Stream.of(endings).anyMatch(file.toString()::endsWith))
                    .toList();
        }
    }

    private static Stream<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1));
    }

    private static Set<String> used(String source) {
        return USES.stream()
                .flatMap(use -> found(use, source))
                .map(names -> names.toLowerCase(Locale.ROOT).replace('_', '-'))
                .flatMap(Pattern.compile("[^a-z0-9-]+")::splitAsStream)
                .collect(Collectors.toSet());
    }

    /// A name such as `v-` is the start of names that the code completes.
    private static List<String> unused(String css, Set<String> used) {
        return found(SELECTORS, COMMENT.matcher(css).replaceAll(""))
                .flatMap(selectors -> found(CLASS, selectors))
                .distinct()
                .filter(name -> !FOREIGN.matcher(name).matches() && !used.contains(name))
                .filter(name -> !used.contains(name.substring(0, name.indexOf('-') + 1)) || !name.contains("-"))
                .toList();
    }

    @Test
    void everyClassOfEveryStylesheetIsUsed() throws IOException {
        Set<String> used = new HashSet<>();
        for (Path file : files(".jte", ".js", ".java", ".svg")) {
            used.addAll(used(Files.readString(file)));
        }
        List<String> unused = new ArrayList<>();
        List<Path> sheets = files(".css");
        for (Path sheet : sheets) {
            unused(Files.readString(sheet), used).forEach(name -> unused.add(sheet.getFileName() + ": ." + name));
        }

        assertThat(sheets).isNotEmpty();
        assertThat(unused).isEmpty();
    }

    @Test
    void aWordInASentenceOrAnIdIsNoUse() {
        Set<String> used = used("<p id=\"lost\" class=\"lead v-${code}\">All is gone.</p>");

        assertThat(unused(".lead, .v-ac { gap: 0.5em; } @media print { p.gone > .lost { top: 0; } }", used))
                .containsExactly("gone", "lost");
    }
}
