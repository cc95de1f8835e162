package onsite.objectdesign.review;

import static java.util.Comparator.comparing;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reviews a candidate's classes.
public final class DesignReview {
    private static final int FINDINGS_MAX = 3;

    private static final List<DesignReviewRule> RULES = List.of(
            new StaticStateRule(),
            new AnemicClassRule(),
            new ClockAndRandomRule(),
            new FloatingPointMoneyRule(),
            new UnimplementedMethodRule(),
            new OpenClosedRule(),
            new SingleResponsibilityRule(),
            new DuplicateCodeRule(),
            new ExposedStateRule(),
            new ConcreteTypeRule());

    private static final Pattern TYPE = Pattern.compile("(?m)^[\\w\\s]*\\b(?:class|interface|enum|record) [A-Z]");

    private DesignReview() {}

    /// Returns the most useful findings, at most one for each principle. Code that doesn't parse or
    /// is very long has none.
    ///
    /// @param files the candidate's, by name
    /// @param given the interviewer's, by name
    /// @param reference a good solution, which shows how many types are enough
    public static List<DesignFlaw> of(
            Map<String, String> files, Map<String, String> given, Map<String, String> reference) {
        try {
            var size = new TooManyTypesRule(types(reference));
            return ParsedProgram.parse(files, given)
                    .map(program -> best(program, size))
                    .orElse(List.of());
        } catch (StackOverflowError | IllegalStateException e) { // javac wraps its own
            return List.of(); // an endless chain of calls, for example
        }
    }

    private static int types(Map<String, String> files) {
        return files.values().stream()
                .mapToInt(text -> (int) TYPE.matcher(text).results().count())
                .sum();
    }

    private static List<DesignFlaw> best(ParsedProgram program, DesignReviewRule size) {
        Map<DesignPrinciple, DesignFlaw> first = new EnumMap<>(DesignPrinciple.class);
        Stream.concat(RULES.stream(), Stream.of(size))
                .flatMap(rule -> rule.findings(program).stream())
                .sorted(comparing(DesignFlaw::file).thenComparingInt(DesignFlaw::line))
                .forEach(finding -> first.putIfAbsent(finding.principle(), finding));
        return first.values().stream().limit(FINDINGS_MAX).toList();
    }
}
