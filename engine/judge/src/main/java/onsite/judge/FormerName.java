package onsite.judge;

import java.util.Optional;
import java.util.regex.Pattern;
import onsite.exercise.AnswerCheckerType;
import onsite.exercise.Problem;
import onsite.exercise.Signature;
import onsite.exercise.Submission;
import onsite.harness.NameMatcher;
import onsite.judge.source.SourceText;

/// Keeps old solutions accepted after a problem's answers have changed. The function gets a new name along with the
/// new answers, so the name tells which task a solution was written for.
final class FormerName {
    private static final Pattern IDENTIFIER = Pattern.compile("\\w+");

    private FormerName() {}

    /// If the submission uses the former name, returns the problem with that name and the package's own checker.
    static Problem taskFor(Problem problem, Submission submission) {
        if (problem.checker() instanceof AnswerCheckerType.Exact(Optional<String> former)
                && former.isPresent()
                && problem.signature() instanceof Signature.Function function
                && isEntryPoint(former.get(), function.method().name(), SourceText.of(submission))) {
            Signature.Method current = function.method();
            var method =
                    new Signature.Method(former.get(), current.parameters(), current.result()).knownAs(current.name());
            return problem.with(new Signature.Function(method, function.answer()), new AnswerCheckerType.AnyValid());
        }
        return problem;
    }

    /// If the code has functions with both names, the one that calls the other is the entry point.
    private static boolean isEntryPoint(String former, String current, SourceText source) {
        if (source.functions().stream().noneMatch(function -> NameMatcher.alike(function.name(), current))) {
            return mentions(source.bare(), former);
        }
        return calls(source, former, current) && !calls(source, current, former);
    }

    private static boolean calls(SourceText source, String caller, String callee) {
        return source.functions().stream()
                .anyMatch(function -> NameMatcher.alike(function.name(), caller) && mentions(function.body(), callee));
    }

    private static boolean mentions(String code, String name) {
        return IDENTIFIER.matcher(code).results().anyMatch(word -> NameMatcher.alike(word.group(), name));
    }
}
