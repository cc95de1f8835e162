package onsite.app.study.imports;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.app.platform.text.TextFileDecoder;
import onsite.app.study.anki.AnkiImport;
import onsite.app.study.historyimport.HistoryReader;
import onsite.app.study.importpreview.ImportQuestion;
import onsite.app.study.importpreview.ImportQuestion.Choice;
import onsite.exercise.KebabCaseEnum;

/// The kinds of input that an import takes.
enum ImportKind implements KebabCaseEnum {
    EXPORT("An export from Onsite"),
    HISTORY("Problems that I've solved"),
    CARDS("Cards"),
    APPLICATIONS("Job applications");

    private static final int SAMPLE_BYTES = 1 << 16;
    private static final Pattern COMPANY_COLUMN =
            Pattern.compile("(?im)(^|[\\t,;|]) *\"?(company( ?name)?|employer)\"? *([\\t,;|]|$)");

    private final String label;

    ImportKind(String label) {
        this.label = label;
    }

    /// The kinds that an input may be. If there are several, the first is the one that a script gets.
    /// Peeks at the stream without consuming it.
    static List<ImportKind> candidates(BufferedInputStream in, String name, Supplier<HistoryReader> histories)
            throws IOException {
        in.mark(SAMPLE_BYTES);
        String start = TextFileDecoder.decode(in.readNBytes(SAMPLE_BYTES));
        in.reset();
        if (AnkiImport.recognizes(in, "")) {
            return List.of(CARDS); // a package, or text with a header for cards
        }
        boolean hasTabs = AnkiImport.recognizes(in, name.replaceFirst("(?i)^-$|\\.tsv$", ".txt"));
        boolean isUnreadable = (start.isBlank() || start.contains("\0")) && !name.matches("(?i)-|.*\\.(txt|[ct]sv|md)");
        if (!hasTabs && (name.matches("(?i).*\\.json") || start.strip().startsWith("{") || isUnreadable)) {
            return List.of(EXPORT);
        }
        HistoryReader.Resemblance resemblance = histories.get().resemblance(start);
        if (resemblance == HistoryReader.Resemblance.APPLICATIONS) {
            return hasTabs ? List.of(APPLICATIONS, CARDS) : List.of(APPLICATIONS);
        }
        if (resemblance == HistoryReader.Resemblance.NONE
                && COMPANY_COLUMN.matcher(start).find()
                && !hasTabs) {
            return List.of(APPLICATIONS);
        }
        if (!hasTabs || resemblance == HistoryReader.Resemblance.CERTAIN) {
            return List.of(HISTORY);
        }
        if (resemblance == HistoryReader.Resemblance.LIKELY || !AnkiImport.recognizes(in, name)) {
            return List.of(HISTORY, CARDS);
        }
        return resemblance == HistoryReader.Resemblance.POSSIBLE ? List.of(CARDS, HISTORY) : List.of(CARDS);
    }

    static ImportQuestion question(Optional<ImportKind> answer) {
        List<Choice> choices = Stream.of(values())
                .map(kind -> new Choice(kind.id(), kind.label))
                .toList();
        return new ImportQuestion("kind", "What are you importing?", choices, answer.map(ImportKind::id));
    }
}
