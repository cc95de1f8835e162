package onsite.app.study.imports;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import onsite.app.platform.store.export.ImportConflict;
import onsite.app.platform.store.export.ImportLog;
import onsite.app.platform.store.export.ImportResult;
import onsite.app.platform.text.TextLayout;
import onsite.app.study.importpreview.ImportPreview;
import onsite.exercise.text.HumanFormat;

/// Describes an import's result, for the terminal and the page.
public record ImportReport(ImportResult imported) {
    private static final int EXCERPT = 66;
    private static final int CONTEXT = 20;
    private static final String ERASED_HERE = "This export has things that you erased, and they stay erased.";

    public List<ImportConflict> differences() {
        return imported.differences();
    }

    public boolean hasChoice() {
        return differences().stream().anyMatch(ImportConflict::replaceable);
    }

    public List<String> sentences() {
        List<String> sentences = new ArrayList<>();
        if (!imported.added().isEmpty()) {
            sentences.add(added(imported.added()));
        }
        if (!imported.replaced().isEmpty()) {
            sentences.add("Replaced " + counted(imported.replaced()) + ".");
        }
        if (!imported.overtaken().isEmpty()) {
            sentences.add(
                    counted(imported.overtaken())
                            + " changed both here and in the file. Onsite kept the file's later version. Copy what you still need from below.");
        }
        if (!differences().isEmpty()) {
            sentences.add(counted(differences())
                    + (differences().size() == 1 ? " differs and wasn't changed." : " differ and weren't changed."));
        }
        if (!differences().stream().allMatch(ImportConflict::replaceable)) {
            sentences.add("An import can't change submissions or other records of what happened.");
        }
        if (sentences.isEmpty()) {
            sentences.add("Everything " + (imported.erased() > 0 ? "else " : "") + "in this export is already here.");
        }
        if (imported.erased() > 0) {
            sentences.addFirst(ERASED_HERE);
        }
        sentences.addAll(erasedElsewhere());
        return sentences;
    }

    private List<String> erasedElsewhere() {
        return imported.erasedElsewhere().stream()
                .map(each -> each.name().isEmpty()
                        ? "Another computer erased records that are here, too. They stay here."
                        : title(each.kind(), each.name())
                                + ". It was erased on another computer, but stays here until you erase it under Setup.")
                .toList();
    }

    /// The whole report, for a terminal.
    List<String> lines() {
        List<String> lines = new ArrayList<>(sentences());
        for (ImportConflict each : imported().overtaken()) {
            lines.add("");
            lines.add(title(each) + ", before this import");
            each.fields().forEach(field -> lines.add(line("   " + field.name() + ": " + field.here())));
        }
        int number = 0;
        for (ImportConflict each : differences()) {
            lines.add("");
            lines.add(++number + ". " + title(each));
            for (ImportConflict.Field field : each.fields()) {
                ImportConflict.Field brief = excerpt(field);
                lines.add("   " + brief.name());
                lines.add("     here: " + brief.here());
                lines.add("     file: " + brief.there());
            }
        }
        if (hasChoice()) {
            lines.add("");
            lines.add(
                    "To use the file's versions, import it again with --replace, or choose some, as in --replace-only 1.");
        }
        return lines;
    }

    /// Describes a result that hasn't happened yet.
    ImportPreview asPreview(int known) {
        if (imported.added().isEmpty()
                && imported.replaced().isEmpty()
                && differences().isEmpty()) {
            return new ImportPreview(Optional.empty(), sentences(), List.of(), List.of());
        }
        List<String> summary = new ArrayList<>();
        List<String> counts = RecordNames.counts(imported.added());
        if (!counts.isEmpty()) {
            summary.add("This export adds " + HumanFormat.list(counts) + ".");
        } else if (!imported.added().isEmpty()) {
            summary.add("This export updates what's already here.");
        }
        if (known > 0) {
            summary.add("Onsite already has " + known + " of its records.");
        }
        int removals = imported.added().getOrDefault("removed", 0);
        if (removals > 0) {
            summary.add(
                    "It also repeats " + HumanFormat.count(removals, "deletion") + " that you made before exporting.");
        }
        Stream.concat(imported.overtaken().stream(), imported.replaced().stream())
                .forEach(each -> summary.add(title(each) + ". The file's version replaces yours."));
        if (hasChoice()) {
            summary.add("Where the file differs, you can compare both versions and choose after the import.");
        }
        if (imported.erased() > 0) {
            summary.add(ERASED_HERE);
        }
        summary.addAll(erasedElsewhere());
        summary.add(ImportLog.STAYS_AFTER_UNDO);
        List<String> losses = differences().stream()
                .map(each -> title(each) + ". The file's version differs, and yours stays.")
                .toList();
        return new ImportPreview(Optional.of("this export"), summary, List.of(), losses);
    }

    /// Such as `Story: Stale prices`.
    public static String title(ImportConflict difference) {
        return title(difference.kind(), difference.name());
    }

    private static String title(String kind, String name) {
        String brief = TextLayout.cut(line(name), EXCERPT);
        return HumanFormat.capitalize(RecordNames.of(kind).one()) + (brief.isEmpty() ? "" : ": " + brief);
    }

    /// One line of each version, around the first place where they differ.
    static ImportConflict.Field excerpt(ImportConflict.Field field) {
        int first = Arrays.mismatch(field.here().toCharArray(), field.there().toCharArray());
        int from = first < EXCERPT - CONTEXT ? 0 : first - CONTEXT;
        UnaryOperator<String> cut =
                text -> TextLayout.cut((from == 0 ? "" : "…") + line(text.substring(from)), EXCERPT);
        return new ImportConflict.Field(line(field.name()), cut.apply(field.here()), cut.apply(field.there()));
    }

    static String line(String text) {
        return text.replaceAll("[\\p{Cc}\\p{Cf}\\p{Cs}]+", " ");
    }

    private static String counted(List<ImportConflict> all) {
        Map<RecordNames.Noun, Integer> counts = new LinkedHashMap<>();
        all.forEach(each -> counts.merge(RecordNames.of(each.kind()), 1, Integer::sum));
        return HumanFormat.list(counts.entrySet().stream()
                .map(each -> each.getKey().count(each.getValue()))
                .toList());
    }

    private static String added(Map<String, Integer> added) {
        List<String> counts = RecordNames.counts(added);
        return counts.isEmpty() ? "Updated what was already here." : "Added " + HumanFormat.list(counts) + ".";
    }
}
