package onsite.catalog;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import onsite.catalog.file.UnreadableFileException;
import onsite.catalog.file.UntrustedFolder;
import onsite.catalog.text.ErrorText;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.Verdict;

/// Reads `submissions/`: a folder for each verdict and one for follow-ups, with a file for each
/// submission.
final class ExampleSubmissionReader {
    static final String NAME = "submissions";
    private static final List<Verdict> EXPECTABLE = Stream.of(Verdict.values())
            .filter(verdict -> verdict != Verdict.JUDGE_ERROR)
            .toList();
    static final List<String> ACCEPTED_AT_LEAST = List.of("Solution.java", "BruteForce.java");

    private final Path shown;
    private final Diagnostics diagnostics;
    private final List<Found> found = new ArrayList<>();

    /// @param shown the package's path as shown in diagnostics
    ExampleSubmissionReader(Path shown, Diagnostics diagnostics) {
        this.shown = shown.resolve(NAME);
        this.diagnostics = diagnostics;
    }

    record Found(ExampleSubmission submission, String text) {}

    /// Returns the valid submissions, by verdict and then by file name.
    ///
    /// @param required the files that `accepted` must have
    List<Found> read(UntrustedFolder pack, List<String> required) {
        try {
            UntrustedFolder folder = pack.folder(NAME);
            for (String name : folder.names()) {
                readVerdict(folder, name);
            }
            requireAccepted(folder, required);
        } catch (UnreadableFileException e) {
            diagnostics.add(
                    shown,
                    e.line(),
                    pack.has(NAME) ? e.sentence() : "there is no such folder: put solutions into accepted/ in it");
        }
        found.sort(Comparator.comparing((Found f) -> f.submission().expected())
                .thenComparing(f -> f.submission().file()));
        return found;
    }

    private void readVerdict(UntrustedFolder folder, String name) {
        Optional<Verdict> verdict = name.equals(ExampleSubmission.FOLLOW_UP)
                ? Optional.of(Verdict.ACCEPTED)
                : Verdict.ofFolder(name).filter(EXPECTABLE::contains);
        if (verdict.isEmpty()) {
            List<String> names =
                    new ArrayList<>(EXPECTABLE.stream().map(Verdict::folder).toList());
            names.add(ExampleSubmission.FOLLOW_UP);
            diagnostics.add(
                    shown.resolve(name),
                    0,
                    ErrorText.quoted(name)
                            + " is not a verdict's folder: use "
                            + String.join(", ", names)
                            + ErrorText.suggestion(name, names));
            return;
        }
        try {
            UntrustedFolder files = folder.folder(name);
            for (String file : files.names()) {
                readFile(files, shown.resolve(name).resolve(file), verdict.get());
            }
        } catch (UnreadableFileException e) {
            diagnostics.add(shown.resolve(name), e);
        }
    }

    private void readFile(UntrustedFolder files, Path file, Verdict verdict) {
        String name = file.getFileName().toString();
        Optional<Language> language = Language.ofFileName(name);
        if (language.isEmpty() && !files.isFolder(name)) {
            List<String> endings =
                    Language.PROGRAMMING.stream().map(l -> "." + l.extension()).toList();
            diagnostics.add(
                    file,
                    0,
                    ErrorText.quoted(name)
                            + " is in no known language: its name must end in "
                            + String.join(", ", endings));
            return;
        }
        try {
            String text = files.read(name);
            requireSubmittable(language.orElseThrow(), name, text);
            requireReason(file, verdict, text);
            found.add(new Found(new ExampleSubmission(files.path().resolve(name), language.get(), verdict), text));
        } catch (UnreadableFileException e) {
            diagnostics.add(file, e);
        } catch (IllegalArgumentException e) {
            diagnostics.add(file, 0, String.valueOf(e.getMessage()));
        }
    }

    /// Applies the same checks as for a candidate's submission: not empty, not too large, and a valid file name.
    private static void requireSubmittable(Language language, String name, String text) {
        var _ = new Submission(new Slug("any"), language, new TreeMap<>(Map.of(name, text)));
    }

    private void requireReason(Path file, Verdict verdict, String text) {
        if (verdict == Verdict.WRONG_ANSWER && !commented(text)) {
            diagnostics.add(file, 1, "nothing says why this is wrong: begin with a comment that does");
        }
    }

    private static boolean commented(String text) {
        return text.lines()
                .map(String::strip)
                .anyMatch(line -> line.startsWith("//") || line.startsWith("/*") || line.startsWith("#"));
    }

    private void requireAccepted(UntrustedFolder folder, List<String> required) {
        Path accepted = shown.resolve(Verdict.ACCEPTED.folder());
        for (String name : required) {
            if (!folder.has(Verdict.ACCEPTED.folder() + "/" + name)) {
                diagnostics.add(
                        accepted.resolve(name),
                        0,
                        name.startsWith("Brute")
                                ? "there is no such file: write the plainest right solution, which random tests are compared with"
                                : "there is no such file: write the reference solution, which answers inputs");
            }
        }
    }
}
