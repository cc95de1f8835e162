package onsite.app.study.historyimport;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import onsite.app.platform.text.DisplaySanitizer;
import onsite.app.study.importpreview.ImportAnswers;
import onsite.app.study.importpreview.ImportQuestion.Choice;

/// Asks whether something in a list means that a problem is solved. A result is empty while its question is open.
record StatusQuestions(ImportAnswers answers) {
    private static final String STATUS = "status ";
    private static final Choice SOLVED = new Choice("solved", "Solved");
    private static final Choice UNSOLVED = new Choice("unsolved", "Not solved");

    Optional<Boolean> meansSolved(String status) {
        return meansSolved(status, Set.of());
    }

    /// @param beside the marks of the same column or list
    Optional<Boolean> meansSolved(String status, Set<String> beside) {
        return ask(
                STATUS + status.toLowerCase(Locale.ROOT),
                "What does " + DisplaySanitizer.quoted(status) + " mean?",
                ListWords.meaning(status, beside));
    }

    Optional<Boolean> unmarked() {
        return ask("no status", "Some lines have a mark. What about the others?", Optional.empty());
    }

    Optional<Boolean> despiteNote(int line, String text) {
        return ask("note " + line, "Did you solve " + DisplaySanitizer.quoted(text) + "?", Optional.empty());
    }

    /// Whether the input has a mark that means solved, or one that might.
    boolean foundMarks() {
        return !answers.open().isEmpty() || foundSolved();
    }

    boolean foundSolved() {
        return answers.questions().stream()
                .filter(question -> question.key().startsWith(STATUS))
                .anyMatch(question -> question.chosen().equals(Optional.of(SOLVED)));
    }

    /// Whether anything in the input raised the question of what's solved.
    boolean cameUp() {
        return answers.questions().stream()
                .anyMatch(question -> question.choices().contains(SOLVED));
    }

    /// Whether a table has a column of marks, maybe because the user said so.
    boolean hasColumn() {
        return answers.questions().stream()
                .anyMatch(question -> question.answer().equals(Optional.of(HistoryColumn.STATUS.id())));
    }

    Optional<Boolean> ask(String key, String text, Optional<Boolean> evident) {
        return answers.ask(
                        key,
                        text,
                        List.of(SOLVED, UNSOLVED),
                        evident.map(solved -> solved ? SOLVED.id() : UNSOLVED.id()))
                .map(SOLVED.id()::equals);
    }
}
