package onsite.app.study.imports;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.study.importpreview.ImportQuestion;
import onsite.app.study.importpreview.ImportQuestion.Choice;
import onsite.exercise.KebabCaseEnum;

/// The kinds of input that an import takes. [ImportInput] tells them apart.
enum ImportKind implements KebabCaseEnum {
    HISTORY("Problems that I've solved"),
    LIST("A list of problems to work through"),
    CARDS("Cards"),
    APPLICATIONS("Job applications"),
    DRAWING("A drawing of a system"),
    RESUME("My résumé"),
    QUESTION("An interview question"),
    EXPORT("An export from Onsite");

    static final String KEY = "kind";
    static final String IDS = "history, list, cards, applications, drawing, resume, question or export";

    private final String label;

    ImportKind(String label) {
        this.label = label;
    }

    static ImportQuestion question(Optional<ImportKind> answer) {
        List<Choice> choices = Stream.of(values())
                .map(kind -> new Choice(kind.id(), kind.label))
                .toList();
        return new ImportQuestion(KEY, "What are you importing?", choices, answer.map(ImportKind::id));
    }
}
