package onsite.app.study.imports;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import onsite.app.platform.importpreview.ImportPreview;
import onsite.app.platform.store.ImportConflict;
import onsite.app.platform.store.ImportLog;
import onsite.app.platform.store.ImportResult;
import onsite.app.platform.text.TextLayout;
import onsite.exercise.text.HumanFormat;

/// Describes an import's result, for the terminal and the page.
public record ImportReport(ImportResult imported) {
    private static final int EXCERPT = 66;
    private static final int CONTEXT = 20;

    /// A record type that the report counts. Supporting types aren't listed.
    private record Kind(String word, String one, String many) {}

    private static final List<Kind> KINDS = List.of(
            new Kind("submissions", "submission", "submissions"),
            new Kind("card", "card review", "card reviews"),
            new Kind("rated", "rated exercise", "rated exercises"),
            new Kind("drafts", "draft", "drafts"),
            new Kind("session", "mock interview event", "mock interview events"),
            new Kind("own-exercise", "exercise of your own", "exercises of your own"),
            new Kind("target", "plan", "plans"),
            new Kind("application", "application step", "application steps"),
            new Kind("offer", "offer edit", "offer edits"),
            new Kind("story", "story edit", "story edits"),
            new Kind("transcript", "transcript", "transcripts"),
            new Kind("own-card", "card edit", "card edits"),
            new Kind("win", "win", "wins"));

    /// The record types that can conflict.
    private static final List<Kind> THINGS = List.of(
            new Kind("story", "story", "stories"),
            new Kind("application", "application", "applications"),
            new Kind("offer", "offer", "offers"),
            new Kind("data-point", "salary report", "salary reports"),
            new Kind("wishes", "list of priorities", "lists of priorities"),
            new Kind("own-exercise", "exercise", "exercises"),
            new Kind("own-card", "card", "cards"),
            new Kind("win", "win", "wins"),
            new Kind("signature", "signature", "signatures"),
            new Kind("target", "plan", "plans"),
            new Kind("submission", "submission", "submissions"),
            new Kind("transcript", "transcript", "transcripts"));

    private static final Kind RECORD = new Kind("", "practice record", "practice records");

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
        return sentences.isEmpty() ? List.of("Everything in this export is already here.") : sentences;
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
        List<String> counts = counts(imported.added());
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
        summary.add(ImportLog.STAYS_AFTER_UNDO);
        List<String> losses = differences().stream()
                .map(each -> title(each) + ". The file's version differs, and yours stays.")
                .toList();
        return new ImportPreview(Optional.of("this export"), summary, List.of(), losses);
    }

    /// Such as `Story: Stale prices`.
    public static String title(ImportConflict difference) {
        String name = TextLayout.cut(line(difference.name()), EXCERPT);
        return HumanFormat.capitalize(kind(difference).one()) + (name.isEmpty() ? "" : ": " + name);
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

    private static Kind kind(ImportConflict difference) {
        return THINGS.stream()
                .filter(kind -> kind.word().equals(difference.kind()))
                .findFirst()
                .orElse(RECORD);
    }

    private static String counted(List<ImportConflict> all) {
        Map<Kind, Integer> counts = new LinkedHashMap<>();
        all.forEach(each -> counts.merge(kind(each), 1, Integer::sum));
        return HumanFormat.list(counts.entrySet().stream()
                .map(each -> HumanFormat.count(
                        each.getValue(), each.getKey().one(), each.getKey().many()))
                .toList());
    }

    private static List<String> counts(Map<String, Integer> added) {
        return KINDS.stream()
                .filter(kind -> added.containsKey(kind.word()))
                .map(kind -> HumanFormat.count(added.getOrDefault(kind.word(), 0), kind.one(), kind.many()))
                .toList();
    }

    private static String added(Map<String, Integer> added) {
        List<String> counts = counts(added);
        return counts.isEmpty() ? "Updated what was already here." : "Added " + HumanFormat.list(counts) + ".";
    }
}
