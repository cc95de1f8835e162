package onsite.kattis;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Loads a test group's settings file under the name that the format version uses. Rejects settings that only another
/// version would read, because ignoring them would change the grading.
final class TestGroupSettings {
    private static final String OLD = "testdata.yaml";
    private static final String NEW = "test_group.yaml";
    private static final Set<String> LEGACY_KEYS = Set.of(
            "on_reject",
            "grading",
            "grader_flags",
            "input_validator_flags",
            "output_validator_flags",
            "accept_score",
            "reject_score",
            "range");
    private static final Set<String> DRAFT_KEYS = Set.of(
            "scoring",
            "static_validation",
            "args",
            "input_validator_args",
            "output_validator_args",
            "full_feedback",
            "hint",
            "description");

    private static final Set<String> TEST_KEYS = Set.of(
            "args",
            "input_validator_args",
            "output_validator_args",
            "input_visualizer_args",
            "output_visualizer_args",
            "full_feedback",
            "hint",
            "description");

    /// The keys of a group: those it passes on to its tests, and its own.
    private static final Set<String> KEYS = with(
            TEST_KEYS,
            "max_score",
            "score_aggregation",
            "static_validation_score",
            "require_pass",
            "static_validator_args");

    private final PackageFolder tree;
    private final ProblemMetadata metadata;
    private final PackageDiagnostics findings;
    private final Map<String, YamlSettings> read = new HashMap<>();

    TestGroupSettings(PackageFolder tree, ProblemMetadata metadata, PackageDiagnostics findings) {
        this.tree = tree;
        this.metadata = metadata;
        this.findings = findings;
    }

    /// The folder's settings; empty if it has none.
    YamlSettings of(String folder) {
        return read.computeIfAbsent(folder, this::read);
    }

    /// The settings file of a single test, which `legacy` doesn't have.
    YamlSettings ofTest(String base) {
        YamlSettings yaml = YamlSettings.read(tree, base + ".yaml", metadata.constants(), findings);
        yaml.requireKnown(TEST_KEYS, "a test");
        return yaml;
    }

    private static Set<String> with(Set<String> keys, String... others) {
        var all = new TreeSet<>(keys);
        all.addAll(Set.of(others));
        return Set.copyOf(all);
    }

    private YamlSettings read(String folder) {
        String name = name(folder);
        String other = name.equals(OLD) ? NEW : OLD;
        if (tree.has(folder + "/" + other)) {
            refuse(folder, name, other);
        }
        YamlSettings yaml = YamlSettings.read(tree, folder + "/" + name, metadata.constants(), findings);
        requireKnown(yaml, keys(name), name);
        return yaml;
    }

    /// `testdata.yaml` became `test_group.yaml`; drafts have either.
    private String name(String folder) {
        return switch (metadata.format()) {
            case LEGACY -> OLD;
            case DRAFT_2023_07 -> tree.has(folder + "/" + OLD) && !hasNew(folder) ? OLD : NEW;
            case VERSION_2025_09 -> NEW;
        };
    }

    private boolean hasNew(String folder) {
        return tree.has(folder + "/" + NEW);
    }

    private void refuse(String folder, String name, String other) {
        String why = metadata.format().id() + " reads " + name;
        if (tree.has(folder + "/" + name)) {
            findings.note(folder + "/" + other + " is not read: " + why);
        } else {
            findings.block(folder + "/" + other, 0, "this would not be read: " + why);
        }
    }

    private Set<String> keys(String name) {
        return switch (metadata.format()) {
            case LEGACY -> LEGACY_KEYS;
            case DRAFT_2023_07 ->
                name.equals(OLD) ? with(DRAFT_KEYS, "input_validator_flags", "output_validator_flags") : DRAFT_KEYS;
            case VERSION_2025_09 -> KEYS;
        };
    }

    private void requireKnown(YamlSettings yaml, Set<String> own, String name) {
        var all = new TreeSet<>(LEGACY_KEYS);
        all.addAll(DRAFT_KEYS);
        all.addAll(KEYS);
        yaml.values().keySet().forEach(key -> {
            if (all.contains(key) && !own.contains(key)) {
                yaml.block(
                        key,
                        key + " is of another version of the format, and not of "
                                + metadata.format().id());
            }
        });
        yaml.requireKnown(all, name);
    }
}
