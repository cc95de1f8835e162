package onsite.concurrency;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.exercise.CheckDepth;
import onsite.exercise.Language;
import onsite.exercise.text.HumanFormat;
import onsite.runner.ExecutionSlot;

/// Content check: judges all of a kata's sample solutions. Those in `correct/` must pass, and those in `broken/` must
/// fail.
public final class KataCheck {
    private static final int BROKEN_MIN = 5;
    private static final String STATEMENT = "statement.md";

    private KataCheck() {}

    /// @param file such as `broken/no-lock.java`
    /// @param same how many explorations gave the same verdict
    /// @param cpu the CPU time per exploration, including its share of sandbox startup
    /// @param mistake the problem with the kata or with our judge, if any
    public record Version(String file, KataResult result, int same, Duration cpu, Optional<String> mistake) {}

    /// Lists a kata's sample solutions, such as `correct/reference.java`. The starter code in `statement.md` counts
    /// as a broken one.
    ///
    /// @param folder the kata's folder
    public static List<String> files(Path folder) throws IOException {
        var files = new ArrayList<String>();
        for (String group : List.of("correct", "broken")) {
            names(folder.resolve(group)).forEach(name -> files.add(group + "/" + name));
        }
        files.add(STATEMENT);
        return files;
    }

    /// Returns all of a kata's problems, each with the judge's result.
    ///
    /// @param depth for `SOLUTIONS`, only the reference in each language runs: all versions of all katas would take
    ///     too long for CI
    public static List<String> mistakes(ExecutionSlot slot, Kata kata, Path folder, CheckDepth depth)
            throws IOException, InterruptedException {
        var mistakes = new ArrayList<String>();
        for (Kata translation : kata.translations()) {
            Path own = folder.resolve(translation.language().id());
            mistakes.addAll(mistakes(slot, translation, own, depth));
        }
        mistake(folder).ifPresent(mistakes::add);
        mistakes.addAll(promiseMistakes(kata));
        String reference = "correct/reference." + kata.language().extension();
        for (String file : depth == CheckDepth.PROOF ? files(folder) : List.of(reference)) {
            Version version = judge(slot, kata, folder, file, 1);
            version.mistake()
                    .ifPresent(mistake ->
                            mistakes.add(file + ": " + mistake + "\n" + KataResultFormatter.of(version.result())));
        }
        return mistakes;
    }

    /// Checks that each program maps to a guarantee, and each listed guarantee to a program. Loading has already
    /// checked that the statement contains them. A kata may name no guarantees at all.
    static List<String> promiseMistakes(Kata kata) {
        List<Kata.Program> programs = kata.inEachLanguage().stream()
                .flatMap(each -> each.programs().stream())
                .toList();
        List<String> named = programs.stream()
                .flatMap(program -> program.promises().rules().stream())
                .flatMap(rule -> rule.promises().stream())
                .toList();
        if (named.isEmpty() || kata.language() != Language.JAVA) {
            return List.of();
        }
        return Stream.concat(
                        programs.stream()
                                .filter(program -> !program.promises().isComplete())
                                .map(program -> "\""
                                        + program.about()
                                        + "\" can fail without naming a promise: add"
                                        + " `otherwise` to `promises`"),
                        ViolatedGuaranteeFinder.listed(kata.statement()).values().stream()
                                .filter(promise -> !named.contains(promise))
                                .map(promise -> "no program checks \"" + promise + "\""))
                .distinct()
                .toList();
    }

    /// Such as `3 programs, 4 correct versions, 6 broken versions`.
    public static String contents(Kata kata) {
        return HumanFormat.count(kata.programs().size(), "program")
                + ", "
                + HumanFormat.count(kata.correct().size(), "correct version")
                + ", "
                + HumanFormat.count(kata.broken().size(), "broken version");
    }

    /// @param file from [#files(Path)]
    /// @param times how many times to explore it
    public static Version judge(ExecutionSlot slot, Kata kata, Path folder, String file, int times)
            throws IOException, InterruptedException {
        String source = file.equals(STATEMENT) ? kata.starter() : Files.readString(folder.resolve(file));
        var judged = KataJudge.judge(slot, kata, Map.of(kata.file(), source), times);
        return new Version(
                file,
                judged.result(),
                judged.same(),
                judged.cpu().dividedBy(times),
                mistake(file, source, judged.result()));
    }

    private static Optional<String> mistake(String name, String source, KataResult result) {
        if (name.startsWith("correct/")) {
            return result instanceof KataResult.Passed
                    ? Optional.empty()
                    : Optional.of("it's correct, but it doesn't pass");
        }
        if (name.startsWith("broken/") && !source.startsWith("// ") && !source.startsWith("# ")) {
            return Optional.of("write in a comment on the first line what is wrong with it");
        }
        return result instanceof KataResult.Failed
                ? Optional.empty()
                : Optional.of(
                        name.startsWith("broken/")
                                ? "it's broken, but no program finds out: add a program in which it" + " fails"
                                : "the given code has to compile and fail");
    }

    /// Checks that the kata has enough broken versions.
    public static Optional<String> mistake(Path folder) throws IOException {
        int broken = names(folder.resolve("broken")).size();
        return broken >= BROKEN_MIN
                ? Optional.empty()
                : Optional.of(
                        "it has " + HumanFormat.count(broken, "broken version") + ": write at least " + BROKEN_MIN);
    }

    private static List<String> names(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }
}
