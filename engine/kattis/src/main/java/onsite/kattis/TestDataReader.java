package onsite.kattis;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import onsite.catalog.yaml.YamlValue;

/// Reads `data/`: the tests in their groups, and the outputs and inputs that validators have to
/// accept or to reject.
final class TestDataReader {
    private static final String DATA = "data";
    private static final int DEPTH_MAX = 8;

    private final PackageFolder tree;
    private final ProblemMetadata metadata;
    private final PackageDiagnostics findings;
    private final TestGroupSettings settings;

    TestDataReader(PackageFolder tree, ProblemMetadata metadata, PackageDiagnostics findings) {
        this.tree = tree;
        this.metadata = metadata;
        this.findings = findings;
        this.settings = new TestGroupSettings(tree, metadata, findings);
    }

    TestTreeNode.Group read() throws UnusablePackageException {
        InheritedTestGroupSettings inherited = settings(DATA, InheritedTestGroupSettings.of(metadata));
        var groups = new ArrayList<TestTreeNode>();
        for (String name : List.of("sample", "secret")) {
            String folder = DATA + "/" + name;
            if (tree.hasFolder(folder)) {
                groups.add(outer(folder, inherited));
            }
        }
        var all = new TestTreeNode.Group(DATA, groups, whole(inherited));
        if (all.tests().noneMatch(test -> !test.sample())) {
            findings.block(DATA + "/secret", 0, "there is no test: put NAME.in and NAME.ans there");
        }
        return metadata.scoring() && !metadata.format().isLegacy()
                ? new MaxScoreResolver(metadata.format(), findings).applied(all)
                : all;
    }

    private TestTreeNode.Group outer(String folder, InheritedTestGroupSettings inherited)
            throws UnusablePackageException {
        if (metadata.format() != FormatVersion.VERSION_2025_09) {
            return nested(folder, inherited, 1);
        }
        return folder.endsWith("/sample") ? samples(folder, inherited) : secret(folder, inherited);
    }

    private GradingRule whole(InheritedTestGroupSettings inherited) {
        return metadata.format().isLegacy()
                ? inherited.flags()
                : new GradingRule.Points(GradingRule.Aggregation.SUM, 100, 0, List.of());
    }

    /// The tests and subfolders directly in one folder.
    private record Level(List<KattisTestCase> tests, List<String> folders) {}

    private Level level(String folder, InheritedTestGroupSettings inherited) throws UnusablePackageException {
        var tests = new ArrayList<KattisTestCase>();
        var folders = new ArrayList<String>();
        List<PackageFolder.Entry> entries = tree.entries(folder);
        var names = new HashSet<String>();
        entries.forEach(entry -> names.add(entry.name()));
        for (PackageFolder.Entry entry : entries) {
            if (entry.folder() && entry.name().endsWith(".files")) {
                findings.block(
                        entry.path(),
                        0,
                        "files beside standard input are not supported: submissions read standard input only");
            } else if (entry.folder()) {
                folders.add(entry.path());
            } else if (entry.endsIn(".in")) {
                test(folder, entry, names, inherited).ifPresent(tests::add);
            } else if (entry.endsIn(".ans") && !names.contains(entry.base() + ".in")) {
                findings.fault(entry.path(), 0, "there is no input of this name");
            }
        }
        return new Level(tests, folders);
    }

    /// Reads every subfolder as a subgroup, as the versions before 2025-09 do.
    private TestTreeNode.Group nested(String folder, InheritedTestGroupSettings around, int depth)
            throws UnusablePackageException {
        requireShallow(folder, depth);
        InheritedTestGroupSettings inherited = settings(folder, around);
        Level level = level(folder, inherited);
        var nodes = new ArrayList<TestTreeNode>(level.tests());
        for (String inner : level.folders()) {
            nodes.add(nested(inner, inherited, depth + 1));
        }
        return group(folder, nodes, inherited);
    }

    private TestTreeNode.Group samples(String folder, InheritedTestGroupSettings around)
            throws UnusablePackageException {
        InheritedTestGroupSettings inherited = settings(folder, around);
        List<KattisTestCase> tests = flat(folder, inherited, 1);
        if (tests.stream().anyMatch(test -> test.name().lastIndexOf('/') > "sample".length())) {
            findings.fault(folder, 0, "samples have no groups");
        }
        return group(folder, tests, inherited);
    }

    /// Since 2025-09, only the direct subfolders of `secret` are groups (2025-09, Test data groups).
    private TestTreeNode.Group secret(String folder, InheritedTestGroupSettings around)
            throws UnusablePackageException {
        InheritedTestGroupSettings inherited = settings(folder, around);
        Level level = level(folder, inherited);
        if (!level.tests().isEmpty() && !level.folders().isEmpty()) {
            refuse(folder, "tests and groups are not allowed beside one another");
        }
        var nodes = new ArrayList<TestTreeNode>(level.tests());
        for (String inner : level.folders()) {
            InheritedTestGroupSettings own = settings(inner, inherited);
            List<KattisTestCase> tests = flat(inner, own, 2);
            if (tests.isEmpty()) {
                refuse(inner, "there is no test in this group");
            }
            nodes.add(group(inner, tests, own));
        }
        return group(folder, nodes, inherited);
    }

    /// Blocks a scoring problem, whose scores would be ambiguous. Otherwise it's only a format violation, since
    /// every test must pass anyway.
    private void refuse(String folder, String sentence) {
        if (metadata.scoring()) {
            findings.block(folder, 0, sentence);
        } else {
            findings.fault(folder, 0, sentence);
        }
    }

    /// All tests in and under a folder.
    private List<KattisTestCase> flat(String folder, InheritedTestGroupSettings inherited, int depth)
            throws UnusablePackageException {
        requireShallow(folder, depth);
        Level level = level(folder, inherited);
        var tests = new ArrayList<>(level.tests());
        for (String inner : level.folders()) {
            String settings = inner + "/test_group.yaml";
            if (tree.has(settings)) {
                findings.block(settings, 0, "this folder is no group: only those directly in secret are");
            }
            tests.addAll(flat(inner, inherited, depth + 1));
        }
        return tests;
    }

    private static void requireShallow(String folder, int depth) throws UnusablePackageException {
        if (depth > DEPTH_MAX) {
            throw new UnusablePackageException(folder + " is nested deeper than " + DEPTH_MAX + " groups");
        }
    }

    private TestTreeNode.Group group(
            String folder, List<? extends TestTreeNode> nodes, InheritedTestGroupSettings inherited) {
        List<TestTreeNode> inOrder = nodes.stream()
                .<TestTreeNode>map(node -> node)
                .sorted(Comparator.comparing(TestTreeNode::name))
                .toList();
        return new TestTreeNode.Group(name(folder), inOrder, grading(folder, inherited));
    }

    private GradingRule grading(String folder, InheritedTestGroupSettings inherited) {
        if (metadata.format().isLegacy()) {
            return inherited.flags();
        }
        YamlSettings yaml = settings.of(folder);
        if (!metadata.scoring()) {
            return GradingSettingsParser.unscored(yaml, "the problem has no scores");
        }
        if (!folder.startsWith(DATA + "/secret")) {
            return GradingSettingsParser.unscored(yaml, "only secret tests are scored");
        }
        return GradingSettingsParser.points(yaml, metadata.format(), folder.equals(DATA + "/secret"));
    }

    private Optional<KattisTestCase> test(
            String folder, PackageFolder.Entry input, Set<String> names, InheritedTestGroupSettings around)
            throws UnusablePackageException {
        String base = folder + "/" + input.base();
        if (!names.contains(input.base() + ".ans")) {
            findings.block(input.path(), 0, "there is no " + input.base() + ".ans beside it");
            return Optional.empty();
        }
        InheritedTestGroupSettings inherited = around;
        if (!metadata.format().isLegacy() && names.contains(input.base() + ".yaml")) {
            inherited = around.withArguments(settings.ofTest(base));
        }
        return Optional.of(new KattisTestCase(
                name(base),
                base.startsWith(DATA + "/sample/"),
                tree.file(input.path()),
                tree.file(base + ".ans"),
                inherited.arguments(),
                inherited.validatorArguments(),
                inherited.inputArguments()));
    }

    private static String name(String path) {
        return path.substring(DATA.length() + 1);
    }

    private InheritedTestGroupSettings settings(String folder, InheritedTestGroupSettings around) {
        YamlSettings yaml = settings.of(folder);
        if (metadata.format().isLegacy()) {
            return around.withWords(yaml, metadata.flags())
                    .withFlags(GradingSettingsParser.flags(yaml, around.flags()));
        }
        if (yaml.has("static_validation_score")
                || !yaml.text("static_validation").orElse("false").equals("false")
                || yaml.get("static_validation").map(YamlValue::isMapping).orElse(false)) {
            findings.block(yaml.file(), 0, "static validation is not supported");
        }
        return around.withWords(yaml, metadata.flags()).withArguments(yaml);
    }

    /// The outputs under `valid_output` or `invalid_output`.
    List<KattisPackage.OutputSample> outputs(String kind, boolean valid) throws UnusablePackageException {
        var samples = new ArrayList<KattisPackage.OutputSample>();
        String folder = DATA + "/" + kind;
        if (metadata.format().isLegacy() || !tree.hasFolder(folder)) {
            return samples;
        }
        InheritedTestGroupSettings inherited = settings(DATA, InheritedTestGroupSettings.of(metadata));
        for (KattisTestCase test : nested(folder, inherited, 1).tests().toList()) {
            String output = DATA + "/" + test.name() + ".out";
            if (tree.has(output)) {
                samples.add(new KattisPackage.OutputSample(test, tree.file(output), valid));
            } else {
                findings.fault(output, 0, "there is no such file beside the input");
            }
        }
        return samples;
    }

    /// The inputs under `invalid_input` and the folders in it, which have no answers.
    List<KattisTestCase> invalidInputs() throws UnusablePackageException {
        var none = new InheritedTestGroupSettings(List.of(), Map.of(), Map.of(), GradingRule.Flags.DEFAULT);
        return invalidInputs(DATA + "/invalid_input", none, 1);
    }

    private List<KattisTestCase> invalidInputs(String folder, InheritedTestGroupSettings around, int depth)
            throws UnusablePackageException {
        var inputs = new ArrayList<KattisTestCase>();
        if (!tree.hasFolder(folder)) {
            return inputs;
        }
        if (depth > DEPTH_MAX) {
            throw new UnusablePackageException(folder + " is nested deeper than " + DEPTH_MAX + " folders");
        }
        InheritedTestGroupSettings inherited = settings(folder, around);
        for (PackageFolder.Entry entry : tree.entries(folder)) {
            if (entry.folder() && entry.name().endsWith(".files")) {
                findings.note(entry.path() + " is not used: files beside standard input are not supported");
            } else if (entry.folder()) {
                inputs.addAll(invalidInputs(entry.path(), inherited, depth + 1));
            } else if (entry.endsIn(".in")) {
                inputs.add(invalidInput(folder + "/" + entry.base(), entry, inherited));
            }
        }
        return inputs;
    }

    private KattisTestCase invalidInput(String base, PackageFolder.Entry input, InheritedTestGroupSettings around)
            throws UnusablePackageException {
        InheritedTestGroupSettings inherited = around;
        if (!metadata.format().isLegacy()) {
            inherited = around.withArguments(settings.ofTest(base));
        }
        Path file = tree.file(input.path());
        return new KattisTestCase(
                name(base), false, file, file, inherited.arguments(), Map.of(), inherited.inputArguments());
    }
}
