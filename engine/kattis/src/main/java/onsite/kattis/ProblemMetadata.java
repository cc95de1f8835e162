package onsite.kattis;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import onsite.catalog.yaml.YamlValue;
import onsite.exercise.Language;

/// The parsed `problem.yaml`.
///
/// @param minimizes whether a lower score is better
/// @param custom whether the package has its own output validator
/// @param flags of the output validator, for all tests
record ProblemMetadata(
        FormatVersion format,
        String name,
        boolean scoring,
        boolean minimizes,
        boolean interactive,
        boolean custom,
        List<String> flags,
        KattisLimits limits,
        Set<Language> languages,
        PackageConstants constants) {
    static final String FILE = "problem.yaml";
    private static final Set<String> LEGACY_KEYS = Set.of(
            "problem_format_version",
            "type",
            "name",
            "uuid",
            "author",
            "source",
            "source_url",
            "license",
            "rights_owner",
            "limits",
            "validation",
            "validator_flags",
            "grading",
            "keywords");
    private static final Set<String> KEYS = Set.of(
            "problem_format_version",
            "type",
            "name",
            "uuid",
            "version",
            "credits",
            "source",
            "license",
            "rights_owner",
            "embargo_until",
            "limits",
            "keywords",
            "languages",
            "allow_file_writing",
            "constants");
    private static final Set<String> GRADING_KEYS = Set.of("objective", "show_test_data_groups");
    private static final Set<String> GRADING_KEYS_BEFORE =
            Set.of("on_reject", "accept_score", "reject_score", "range", "custom_scoring");

    /// Keys that affect verdicts in some version or file of the format.
    private static final Set<String> DECIDING = Set.of(
            "type",
            "limits",
            "time_limit",
            "memory",
            "validation",
            "validator_flags",
            "output_validator_flags",
            "output_validator_args",
            "grading",
            "grader_flags",
            "on_reject",
            "scoring",
            "score_aggregation",
            "languages",
            "allow_file_writing",
            "constants");

    private static final Set<String> TYPES =
            Set.of("pass-fail", "scoring", "multi-pass", "interactive", "submit-answer");

    /// @return empty if the file is missing or its version is unsupported
    static Optional<ProblemMetadata> read(PackageFolder tree, PackageDiagnostics findings) {
        if (!tree.has(FILE)) {
            findings.block(FILE, 0, "there is no such file: a package begins with it");
            return Optional.empty();
        }
        YamlSettings yaml = YamlSettings.read(tree, FILE, PackageConstants.NONE, findings);
        String version = yaml.text("problem_format_version").orElse("legacy");
        Optional<FormatVersion> format = FormatVersion.of(version);
        if (format.isEmpty()) {
            yaml.block(
                    "problem_format_version",
                    "problem_format_version '" + version + "' is not supported: legacy, 2023-07-draft and 2025-09 are");
            return Optional.empty();
        }
        return Optional.of(
                format.get().isLegacy() ? legacy(yaml, tree, findings) : recent(yaml, format.get(), tree, findings));
    }

    private static ProblemMetadata legacy(YamlSettings yaml, PackageFolder tree, PackageDiagnostics findings) {
        yaml.requireKnown(LEGACY_KEYS, FILE, DECIDING);
        String type = yaml.text("type").orElse("pass-fail");
        if (!type.equals("pass-fail") && !type.equals("scoring")) {
            findings.block(FILE, 0, "type '" + type + "' is not known: pass-fail and scoring are");
        }
        List<String> validation = words(yaml.text("validation").orElse("default"));
        requireValidation(validation, findings);
        return new ProblemMetadata(
                FormatVersion.LEGACY,
                name(yaml, tree),
                type.equals("scoring"),
                minimizes(yaml.mapping("grading"), findings),
                validation.contains("interactive"),
                validation.getFirst().equals("custom"),
                words(yaml.text("validator_flags").orElse("")),
                LimitsReader.read(yaml.mapping("limits"), true, tree, findings),
                EnumSet.copyOf(Language.CORE),
                PackageConstants.NONE);
    }

    /// Reads the objective. Also rejects the scoring keys that older packages put under `grading`, because ignoring
    /// them would change the grading.
    private static boolean minimizes(YamlSettings grading, PackageDiagnostics findings) {
        var known = new TreeSet<>(GRADING_KEYS);
        for (String key : GRADING_KEYS_BEFORE) {
            known.add(key);
            if (grading.has(key)) {
                grading.block(key, key + " under grading is not supported: it belongs in data/testdata.yaml");
            }
        }
        grading.requireKnown(known, "grading");
        String objective = grading.text("objective").orElse("max");
        if (!objective.equals("max") && !objective.equals("min")) {
            findings.block(FILE, 0, "objective is '" + objective + "': write min or max");
        }
        if (objective.equals("min")) {
            findings.note("grading: objective min is read; scores are shown as they are");
        }
        return objective.equals("min");
    }

    private static void requireValidation(List<String> words, PackageDiagnostics findings) {
        boolean known = words.getFirst().equals("default") && words.size() == 1
                || words.getFirst().equals("custom")
                        && Set.of("score", "interactive").containsAll(words.subList(1, words.size()));
        if (!known) {
            findings.block(
                    FILE,
                    0,
                    "validation '"
                            + String.join(" ", words)
                            + "' is not known: write default, or custom with score or interactive"
                            + " behind it");
        }
    }

    private static ProblemMetadata recent(
            YamlSettings yaml, FormatVersion format, PackageFolder tree, PackageDiagnostics findings) {
        yaml.requireKnown(KEYS, FILE, DECIDING);
        for (String key : List.of("name", "uuid")) {
            if (!yaml.has(key)) {
                findings.fault(FILE, 0, key + " is missing: " + format.id() + " asks for it");
            }
        }
        List<String> types = yaml.has("type") ? yaml.texts("type") : List.of("pass-fail");
        for (String type : types) {
            if (!TYPES.contains(type)) {
                findings.block(FILE, 0, "type '" + type + "' is not known");
            } else if (type.equals("multi-pass") || type.equals("submit-answer")) {
                findings.block(FILE, 0, type + " problems are not supported");
            }
        }
        if (types.contains("pass-fail") && types.contains("scoring")) {
            findings.block(FILE, 0, "a problem is either pass-fail or scoring, not both");
        }
        if (yaml.text("allow_file_writing").orElse("false").equals("true")) {
            findings.note("allow_file_writing is not supported: submissions may write to /tmp and nowhere else");
        }
        var values = new TreeMap<String, String>();
        for (Map.Entry<String, YamlValue> each :
                yaml.mapping("constants").values().entrySet()) {
            each.getValue().emptiableText().ifPresent(text -> values.put(each.getKey(), text));
        }
        return new ProblemMetadata(
                format,
                name(yaml, tree),
                types.contains("scoring"),
                false,
                types.contains("interactive"),
                tree.hasFolder("output_validator") || tree.hasFolder("output_validators"),
                List.of(),
                LimitsReader.read(yaml.mapping("limits"), false, tree, findings),
                languages(yaml, findings),
                new PackageConstants(values));
    }

    private static String name(YamlSettings yaml, PackageFolder tree) {
        String fallback = String.valueOf(tree.root().getFileName());
        Optional<YamlValue> name = yaml.get("name");
        if (name.isEmpty() || !name.get().isMapping()) {
            return yaml.text("name").orElse(fallback);
        }
        YamlSettings names = yaml.mapping("name");
        return names.text("en")
                .or(() -> names.values().values().stream()
                        .flatMap(value -> value.emptiableText().stream())
                        .findFirst())
                .orElse(fallback);
    }

    private static Set<Language> languages(YamlSettings yaml, PackageDiagnostics findings) {
        List<String> codes = yaml.has("languages") ? yaml.texts("languages") : List.of("all");
        if (codes.contains("all")) {
            return EnumSet.copyOf(Language.CORE);
        }
        var languages = EnumSet.noneOf(Language.class);
        for (Language language : Language.CORE) {
            if (codes.contains(code(language))) {
                languages.add(language);
            }
        }
        if (languages.isEmpty()) {
            findings.block(
                    FILE,
                    0,
                    "languages allows only "
                            + String.join(", ", codes)
                            + "; submissions in java, python3 and go are judged here");
        }
        return languages;
    }

    /// The format's code for a language.
    static String code(Language language) {
        return switch (language) {
            case JAVA -> "java";
            case PYTHON -> "python3";
            case GO -> "go";
            default -> throw language.notCore();
        };
    }

    static List<String> words(String text) {
        return text.isBlank() ? List.of() : List.of(text.strip().split("\\s+"));
    }
}
