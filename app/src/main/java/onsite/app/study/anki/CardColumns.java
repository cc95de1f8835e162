package onsite.app.study.anki;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.platform.text.Csv;
import onsite.app.platform.text.DisplaySanitizer;
import onsite.app.study.importpreview.ImportAnswers;
import onsite.app.study.importpreview.ImportQuestion.Choice;
import onsite.app.study.importpreview.SideBySide;

/// The columns of a text file that hold the question, and those that hold the answer. Without names, the first is the
/// question, and the others are the answer.
final class CardColumns {
    private static final Pattern QUESTION_NAME = Pattern.compile("(?i)\\W*(q|questions?|front|prompt|term)\\W*");
    private static final Pattern ANSWER_NAME = Pattern.compile("(?i)\\W*(a|answers?|back|definition)\\W*");
    private static final Choice QUESTION = new Choice("question", "Question");
    private static final Choice ANSWER = new Choice("answer", "Answer");
    private static final Choice IGNORE = new Choice("ignore", "Ignore");
    private static final int SHOWN_COLUMNS_MAX = 30;
    private static final int SHOWN_ROWS_MAX = 20;

    private final List<SideBySide.Column> columns = new ArrayList<>();
    private final List<String> roles = new ArrayList<>();

    /// @param names the table's header; empty if it has none
    /// @param reserved the positions that Anki's header gives to the deck, the tags and the like
    CardColumns(List<String> names, int width, List<Integer> reserved, ImportAnswers answers) {
        int question = names.isEmpty()
                ? IntStream.iterate(0, i -> i + 1)
                        .filter(i -> !reserved.contains(i))
                        .findFirst()
                        .orElseThrow()
                : indexOf(QUESTION_NAME, names);
        int firstAnswer = indexOf(ANSWER_NAME, names);
        for (int i = 0; i < width; i++) {
            boolean isAnswer = !reserved.contains(i) && i >= firstAnswer;
            String role = (i == question ? QUESTION : isAnswer ? ANSWER : IGNORE).id();
            if (i < SHOWN_COLUMNS_MAX) {
                String name = i < names.size() && !names.get(i).isBlank() ? names.get(i) : String.valueOf(i + 1);
                var column = new SideBySide.Column(name, "column " + (i + 1));
                String text = "What's in column " + DisplaySanitizer.quoted(name) + "?";
                role = answers.ask(column.key(), text, List.of(QUESTION, ANSWER, IGNORE), Optional.of(role))
                        .orElse(role);
                columns.add(column);
            }
            roles.add(role);
        }
    }

    /// Whether these cells name a column of questions, and one of answers.
    static boolean areNames(List<String> cells) {
        return indexOf(QUESTION_NAME, cells) >= 0 && indexOf(ANSWER_NAME, cells) >= 0;
    }

    private static int indexOf(Pattern name, List<String> cells) {
        return cells.stream().map(cell -> name.matcher(cell).matches()).toList().indexOf(true);
    }

    Stream<String> question(Csv.Row row) {
        return cells(row, QUESTION);
    }

    Stream<String> answer(Csv.Row row) {
        return cells(row, ANSWER);
    }

    private Stream<String> cells(Csv.Row row, Choice role) {
        return IntStream.range(0, row.cells().size())
                .filter(i -> roles.get(i).equals(role.id()))
                .mapToObj(row.cells()::get);
    }

    /// The first rows.
    SideBySide over(List<Csv.Row> rows) {
        List<SideBySide.Row> shown = rows.stream()
                .limit(SHOWN_ROWS_MAX)
                .map(row -> IntStream.range(0, columns.size())
                        .mapToObj(i -> i < row.cells().size() ? row.cells().get(i) : "")
                        .toList())
                .map(cells -> new SideBySide.Row(cells, "", "", "", Optional.empty()))
                .toList();
        return new SideBySide(columns, shown, rows.size() - shown.size(), List.of());
    }
}
