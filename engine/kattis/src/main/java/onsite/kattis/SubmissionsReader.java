package onsite.kattis;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import onsite.exercise.Language;
import onsite.exercise.Verdict;

/// Reads `submissions/` with each submission's expected results, from its folder, `submissions.yaml`, or
/// `@EXPECTED_RESULTS@` in its source.
record SubmissionsReader(PackageFolder tree, ProblemMetadata metadata, PackageDiagnostics findings) {
    private static final String FOLDER = "submissions";
    private static final String FILE = FOLDER + "/submissions.yaml";
    private static final Set<Verdict> AC = EnumSet.of(Verdict.ACCEPTED);
    private static final Set<Verdict> WA = EnumSet.of(Verdict.WRONG_ANSWER);
    private static final Set<Verdict> TLE = EnumSet.of(Verdict.TIME_LIMIT_EXCEEDED);
    private static final Set<Verdict> RTE = EnumSet.of(Verdict.RUN_TIME_ERROR);

    List<KattisSubmission> read() throws UnusablePackageException {
        YamlSettings settings = YamlSettings.read(tree, FILE, metadata.constants(), findings);
        var submissions = new ArrayList<KattisSubmission>();
        for (PackageFolder.Entry folder : tree.entries(FOLDER)) {
            if (folder.folder()) {
                submissions.addAll(in(folder, settings));
            } else if (!isAbout(folder)) {
                findings.fault(
                        folder.path(),
                        0,
                        "a submission lies in a folder that says what it has to earn, such as"
                                + " accepted: put it there");
            }
        }
        if (submissions.stream().noneMatch(each -> each.path().startsWith("accepted/"))) {
            findings.fault(FOLDER, 0, "there is no accepted submission");
        }
        return submissions;
    }

    private static boolean isAbout(PackageFolder.Entry file) {
        return file.path().equals(FILE) || file.name().toLowerCase(Locale.ROOT).startsWith("readme");
    }

    private List<KattisSubmission> in(PackageFolder.Entry folder, YamlSettings settings)
            throws UnusablePackageException {
        var submissions = new ArrayList<KattisSubmission>();
        for (PackageFolder.Entry entry : tree.entries(folder.path())) {
            try {
                ProgramSource source = ProgramSource.read(tree, entry).with(metadata.constants());
                submissions.add(submission(folder.name(), source, settings));
            } catch (UnusablePackageException e) {
                findings.fault(entry.path(), 0, e.sentence());
            }
        }
        return submissions;
    }

    private KattisSubmission submission(String folder, ProgramSource source, YamlSettings settings) {
        String path = folder + "/" + source.name();
        var said = new SubmissionSettings(folder);
        settings.values().forEach((glob, value) -> {
            if (new Glob(glob).matches(path)) {
                said.take(glob, new YamlSettings(FILE, value.entries().orElse(Map.of()), findings));
            }
        });
        String file = FOLDER + "/" + path;
        if (said.use.equals("upper")) {
            findings.note(file
                    + " has use_for_time_limit: upper, which is not used: no submission makes"
                    + " the time limit shorter");
        }
        Set<Verdict> annotated = ExpectedResultsTag.read(source, file, findings);
        requireAgreement(folder, file, annotated);
        if (said.expectations.isEmpty() && annotated.isEmpty() && !folder.equals("partially_accepted")) {
            findings.note(file + " is judged, and nothing says what it has to earn");
        }
        return new KattisSubmission(
                path,
                said.language.map(code -> spoken(source, code)).orElse(source),
                said.entry,
                List.copyOf(said.expectations.values()),
                annotated,
                folder.equals("partially_accepted"),
                said.forTimeLimit(),
                said.tooSlow());
    }

    /// Accumulates a submission's settings from its folder and each matching pattern in `submissions.yaml`.
    private final class SubmissionSettings {
        private final Map<String, ExpectedResults> expectations = new LinkedHashMap<>();
        private final String folder;
        private String use = "";
        private Optional<String> entry = Optional.empty();
        private Optional<String> language = Optional.empty();

        SubmissionSettings(String folder) {
            this.folder = folder;
            byFolder(folder).ifPresent(each -> expectations.put(folder, each));
        }

        void take(String glob, YamlSettings own) {
            entry = own.has("entrypoint") ? own.text("entrypoint") : entry;
            language = own.has("language") ? own.text("language") : language;
            expectations.putAll(expected(glob, own, Optional.ofNullable(expectations.get(glob))));
            use = own.text("use_for_time_limit").orElse(use);
        }

        /// A submission that must time out on some test is an upper bound on the time limit (2025-09, Timelimit
        /// inference).
        boolean tooSlow() {
            boolean required = expectations.values().stream()
                    .anyMatch(expectation -> expectation.required().equals(TLE));
            return (required || use.equals("upper")) && !use.equals("false");
        }

        /// Whether it's a lower bound on the time limit: since 2025-09 if it must not time out, and before that
        /// if it's in `accepted`.
        boolean forTimeLimit() {
            return switch (use) {
                case "lower" -> true;
                case "upper", "false" -> false;
                default ->
                    metadata.format() == FormatVersion.VERSION_2025_09
                            ? expectations.values().stream().anyMatch(ExpectedResults::forbidsSlowness)
                            : folder.equals("accepted");
            };
        }
    }

    /// Overrides the program's language with the one in `submissions.yaml`. A single file with another extension is
    /// renamed to match.
    private static ProgramSource spoken(ProgramSource source, String code) {
        for (Language language : Language.CORE) {
            if (ProblemMetadata.code(language).equals(code)) {
                return new ProgramSource(
                        source.name(),
                        new ProgramSource.SourceLanguage.Known(language),
                        renamed(source.files(), language));
            }
        }
        return new ProgramSource(source.name(), new ProgramSource.SourceLanguage.Other(code), source.files());
    }

    private static SortedMap<String, String> renamed(SortedMap<String, String> files, Language language) {
        if (files.size() != 1) {
            return files;
        }
        String name = files.firstKey();
        if (KattisPackage.languageOf(name).equals(Optional.of(language))) {
            return files;
        }
        int dot = name.lastIndexOf('.');
        String base = dot > 0 ? name.substring(0, dot) : name;
        return new TreeMap<>(Map.of(base + "." + language.extension(), files.get(name)));
    }

    /// Checks that DOMjudge's `@EXPECTED_RESULTS@`, which isn't part of the format, doesn't contradict the folder.
    private void requireAgreement(String folder, String file, Set<Verdict> annotated) {
        Set<Verdict> possible = overall(folder);
        boolean contradicts = !possible.isEmpty()
                && !annotated.isEmpty()
                && annotated.stream().map(ExpectedResults::coarse).noneMatch(possible::contains);
        if (contradicts) {
            findings.fault(
                    file,
                    0,
                    "@EXPECTED_RESULTS@ says %s, and the folder %s asks for %s"
                            .formatted(ExpectedResults.shown(annotated), folder, ExpectedResults.shown(possible)));
        }
    }

    /// The overall verdicts that are consistent with a folder.
    private Set<Verdict> overall(String folder) {
        if (folder.equals("accepted") || folder.equals("partially_accepted")) {
            return AC;
        }
        var verdicts = EnumSet.noneOf(Verdict.class);
        byFolder(folder).ifPresent(expectation -> verdicts.addAll(expectation.permitted()));
        verdicts.removeAll(AC);
        return verdicts;
    }

    private Optional<ExpectedResults> byFolder(String folder) {
        boolean legacy = metadata.format().isLegacy();
        return switch (folder) {
            case "accepted" ->
                metadata.scoring() && legacy ? Optional.empty() : Optional.of(ExpectedResults.of(AC, AC));
            case "rejected" -> Optional.of(ExpectedResults.of(ExpectedResults.ANY, union(WA, TLE, RTE)));
            case "wrong_answer" -> Optional.of(ExpectedResults.of(union(AC, WA), WA));
            case "time_limit_exceeded" ->
                Optional.of(ExpectedResults.of(legacy ? union(AC, WA, TLE) : union(AC, TLE), TLE));
            case "run_time_error" ->
                Optional.of(ExpectedResults.of(legacy ? ExpectedResults.ANY : union(AC, RTE), RTE));
            case "brute_force" -> Optional.of(ExpectedResults.of(union(AC, RTE, TLE), union(RTE, TLE)));
            default -> Optional.empty();
        };
    }

    @SafeVarargs
    private static Set<Verdict> union(Set<Verdict>... sets) {
        var all = EnumSet.noneOf(Verdict.class);
        for (Set<Verdict> set : sets) {
            all.addAll(set);
        }
        return all;
    }

    private static final Set<String> KEYS = Set.of(
            "language",
            "entrypoint",
            "authors",
            "model_solution",
            "permitted",
            "required",
            "score",
            "message",
            "use_for_time_limit");

    /// The expectations of one pattern: for all tests, and for those that its nested patterns select.
    private Map<String, ExpectedResults> expected(String glob, YamlSettings own, Optional<ExpectedResults> replaced) {
        var expected = new LinkedHashMap<String, ExpectedResults>();
        if (own.has("permitted") || own.has("required") || own.has("score") || own.has("message")) {
            expected.put(glob, expectation(Optional.empty(), own, replaced));
        }
        own.values().forEach((key, value) -> {
            if (!KEYS.contains(key)) {
                if (value.isMapping()) {
                    YamlSettings part = own.mapping(key);
                    expected.put(glob + ": " + key, expectation(Optional.of(key), part, Optional.empty()));
                } else {
                    findings.fault(value, FILE, key + " is not a key of submissions.yaml");
                }
            }
        });
        return expected;
    }

    private ExpectedResults expectation(Optional<String> tests, YamlSettings yaml, Optional<ExpectedResults> replaced) {
        return new ExpectedResults(
                tests,
                verdicts(yaml, "permitted")
                        .orElse(replaced.map(ExpectedResults::permitted).orElse(ExpectedResults.ANY)),
                verdicts(yaml, "required")
                        .orElse(replaced.map(ExpectedResults::required).orElse(ExpectedResults.ANY)),
                score(yaml),
                yaml.text("message"));
    }

    private Optional<Set<Verdict>> verdicts(YamlSettings yaml, String key) {
        if (!yaml.has(key)) {
            return Optional.empty();
        }
        var verdicts = EnumSet.noneOf(Verdict.class);
        for (String code : yaml.texts(key)) {
            Optional<Verdict> verdict = Verdict.ofCode(code).filter(ExpectedResults.ANY::contains);
            if (verdict.isEmpty()) {
                findings.block(FILE, 0, "'" + code + "' is not a verdict: write AC, WA, TLE or RTE");
            }
            verdict.ifPresent(verdicts::add);
        }
        return Optional.of(verdicts);
    }

    private Optional<GradingRule.Range> score(YamlSettings yaml) {
        List<Double> bounds = yaml.texts("score").stream()
                .flatMap(text -> DecimalNumbers.parse(text).stream())
                .toList();
        if (bounds.isEmpty()) {
            if (yaml.has("score")) {
                findings.block(FILE, 0, "score must be a number or a list of two numbers");
            }
            return Optional.empty();
        }
        return Optional.of(new GradingRule.Range(bounds.getFirst(), bounds.getLast()));
    }
}
