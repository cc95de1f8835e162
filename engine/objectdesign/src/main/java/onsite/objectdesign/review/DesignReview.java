package onsite.objectdesign.review;

import static java.util.Comparator.comparing;

import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.exercise.Language;
import onsite.runner.ExecutionSlot;

/// Reviews a candidate's classes. A review has the most useful findings, at most one for each principle.
public final class DesignReview {
    private static final int FINDINGS_MAX = 3;
    private static final int CHARACTERS_MAX = 64 * 1024;

    /// The rules that need more of Java than an [Outline] has.
    private static final List<DesignReviewRule> RULES = List.of(
            new StaticStateRule(),
            new AnemicClassRule(),
            new ClockAndRandomRule(),
            new FloatingPointMoneyRule(),
            new UnimplementedMethodRule(),
            new OpenClosedRule(),
            new ExposedStateRule(),
            new ConcreteTypeRule());

    private static final Pattern TYPE = Pattern.compile("(?m)^[\\w\\s]*\\b(?:class|interface|enum|record) [A-Z]");

    private DesignReview() {}

    /// Reviews Java, in this process.
    ///
    /// @param files the candidate's, by name
    /// @param given the interviewer's, by name
    /// @param reference a good solution, which shows how many types are enough
    /// @param stage the one that the code is for, from 1
    public static List<DesignFlaw> ofJava(
            Map<String, String> files, Map<String, String> given, Map<String, String> reference, int stage)
            throws UnreadableCodeException {
        try {
            ParsedProgram program = ParsedProgram.read(files, given);
            Stream<DesignFlaw> ofJava = Stream.concat(RULES.stream(), Stream.of(new TooManyTypesRule(types(reference))))
                    .flatMap(rule -> rule.findings(program).stream());
            return best(Stream.concat(ofJava, findings(JavaOutliner.outline(program), stage)));
        } catch (StackOverflowError | IllegalStateException _) { // javac wraps its own
            throw UnreadableCodeException.tooDeep(); // an endless chain of calls, for example
        }
    }

    /// Like [#ofJava], but for the first stage, and code that can't be read has no findings.
    static List<DesignFlaw> of(Map<String, String> files, Map<String, String> given, Map<String, String> reference) {
        try {
            return ofJava(files, given, reference, 1);
        } catch (UnreadableCodeException _) {
            return List.of();
        }
    }

    /// Reviews Python or Go.
    ///
    /// @param files the candidate's, by name; at least one
    /// @param stage the one that the code is for, from 1
    /// @throws IOException if Onsite itself failed
    public static List<DesignFlaw> inSandbox(
            ExecutionSlot slot, Language language, Map<String, String> files, int stage)
            throws UnreadableCodeException, IOException, InterruptedException {
        requireShort(files);
        Outline outline = SandboxedOutliner.outline(slot, language, files);
        return best(Stream.concat(findings(outline, stage), RepeatedBranchingRule.findings(outline).stream()));
    }

    static void requireShort(Map<String, String> files) throws UnreadableCodeException {
        if (files.values().stream().mapToInt(String::length).sum() > CHARACTERS_MAX) {
            throw new UnreadableCodeException("it has more than " + CHARACTERS_MAX / 1024 + " KB of code");
        }
    }

    private static Stream<DesignFlaw> findings(Outline outline, int stage) {
        return Stream.of(
                        GodClassRule.findings(outline, stage),
                        UntypedDataRule.findings(outline),
                        StringlyTypedRule.findings(outline),
                        DistantWriteRule.findings(outline),
                        FlagArgumentRule.findings(outline),
                        SingleResponsibilityRule.findings(outline),
                        DuplicateCodeRule.findings(outline))
                .flatMap(List::stream);
    }

    private static int types(Map<String, String> files) {
        return files.values().stream()
                .mapToInt(text -> (int) TYPE.matcher(text).results().count())
                .sum();
    }

    private static List<DesignFlaw> best(Stream<DesignFlaw> findings) {
        Map<DesignPrinciple, DesignFlaw> first = new EnumMap<>(DesignPrinciple.class);
        findings.sorted(comparing(DesignFlaw::file).thenComparingInt(DesignFlaw::line))
                .forEach(finding -> first.putIfAbsent(finding.principle(), finding));
        return first.values().stream().limit(FINDINGS_MAX).toList();
    }
}
