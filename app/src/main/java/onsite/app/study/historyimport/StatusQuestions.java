package onsite.app.study.historyimport;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import onsite.app.platform.importpreview.ImportAnswers;
import onsite.app.platform.importpreview.ImportQuestion.Choice;
import onsite.app.platform.text.DisplaySanitizer;

/// Asks whether something in a list means that a problem is solved. A result is empty while its question is open.
record StatusQuestions(ImportAnswers answers) {
    private static final Choice SOLVED = new Choice("solved", "Solved");
    private static final Choice UNSOLVED = new Choice("unsolved", "Not solved");

    Optional<Boolean> meansSolved(String status) {
        Optional<Boolean> evident =
                Optional.of(status).filter(ListWords::isStatus).map(ListWords::meansSolved);
        return ask(
                "status " + status.toLowerCase(Locale.ROOT),
                "What does " + DisplaySanitizer.quoted(status) + " mean?",
                evident);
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
