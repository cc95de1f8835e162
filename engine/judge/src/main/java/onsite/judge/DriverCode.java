package onsite.judge;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import onsite.exercise.Driver;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Judgement.Counterexample;
import onsite.exercise.Judgement.Failure;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Signature;
import onsite.exercise.Submission;
import onsite.exercise.text.HumanFormat;
import onsite.harness.NameMatcher;
import onsite.judge.source.SourceText;
import onsite.runner.language.Compilation;
import onsite.runner.language.Program;

/// Adds a problem's [Driver] to a submission without moving any of its lines, and keeps the driver's own lines out of
/// what the candidate is told.
record DriverCode(Driver driver, Signature signature, Submission submission) {
    private static final Pattern TYPE_DECLARATION = Pattern.compile(
            "\\b(?:class|interface|record|struct|type)\\s+(\\w+)\\s*(?:[{:(]|struct|interface|extends|implements)");

    static DriverCode of(Problem problem, Submission submission) {
        return new DriverCode(problem.driver(submission.language()), problem.signature(), submission);
    }

    Submission withDriver() {
        if (!driver.callsSolution()) {
            return submission;
        }
        var files = new TreeMap<>(submission.files());
        var source = SourceText.of(submission);
        String bare = source.bare();
        String call = withNamesOf(source);
        switch (submission.language()) {
            case PYTHON -> {
                files.put(Driver.GIVEN_FILE + ".py", driver.given());
                files.put(Driver.CALL_FILE + ".py", call);
            }
            case CPP -> {
                files.put(Driver.GIVEN_FILE + ".hpp", givenUnlessDeclared(bare));
                append(files, call);
            }
            case JAVA, GO -> append(files, givenUnlessDeclared(bare) + call);
            case JAVASCRIPT, TYPESCRIPT -> append(files, driver.given() + call);
            case SQL -> throw new IllegalArgumentException("SQL has no drivers");
        }
        return new Submission(submission.exercise(), submission.language(), files, submission.statedTime());
    }

    /// The driver's call, for a function that has another spelling, another class or none, as it may without a driver.
    private String withNamesOf(SourceText source) {
        if (!(signature instanceof Signature.Function asked)) {
            return driver.call();
        }
        String name = asked.method().name();
        Optional<SourceText.Function> function = source.functions().stream()
                .filter(each -> NameMatcher.alike(each.name(), name))
                .min(Comparator.comparing(each -> !each.name().equals(name)));
        if (function.isEmpty()) {
            return driver.call();
        }
        Language language = submission.language();
        String spelling = function.get().name();
        String call =
                language == Language.PYTHON ? driver.call() : driver.call().replace(name + "(", spelling + "(");
        if (SignatureAdapters.declares(source, "Solution")) {
            return call;
        }
        Optional<String> owner = source.classOf(function.get(), language);
        if (owner.isPresent()) {
            return call.replace("Solution()", owner.get() + "()");
        }
        return language == Language.PYTHON
                ? "class Solution:\n    %1$s = staticmethod(%1$s)\n%2$s".formatted(spelling, call)
                : call.replace("Solution().", "::"); // C++; the other languages' drivers call functions anyway
    }

    /// Pasted code may bring its own copy of the given type.
    private String givenUnlessDeclared(String bare) {
        return Collections.disjoint(typesIn(bare), typesIn(driver.given())) ? driver.given() : "";
    }

    private static List<String> typesIn(String code) {
        return TYPE_DECLARATION
                .matcher(code)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private void append(Map<String, String> files, String code) {
        files.merge(mainFile(), "\n\n" + code, String::concat);
    }

    private String mainFile() {
        Language language = submission.language();
        if (submission.files().containsKey(language.fileName())) {
            return language.fileName();
        }
        return submission.files().keySet().stream()
                .filter(name -> name.endsWith("." + language.extension()))
                .findFirst()
                .orElse(language.fileName());
    }

    private boolean isDriverLine(int line) {
        return driver.callsSolution()
                && line
                        > submission
                                .files()
                                .getOrDefault(mainFile(), "")
                                .lines()
                                .count();
    }

    /// Errors in the driver follow from errors in the solution, or else from a changed signature.
    Compilation<Program> withoutDriverLines(Compilation<Program> compilation) {
        if (!(compilation instanceof Compilation.Rejected(List<CompilerMessage> messages))) {
            return compilation;
        }
        List<CompilerMessage> ofDriver = messages.stream()
                .filter(each -> each.file().equals(mainFile()) && isDriverLine(each.line()))
                .toList();
        List<CompilerMessage> own =
                messages.stream().filter(each -> !ofDriver.contains(each)).toList();
        if (ofDriver.isEmpty() || own.stream().anyMatch(each -> each.error() && each.line() > 0)) {
            return new Compilation.Rejected<>(own);
        }
        return new Compilation.Rejected<>(List.of(CompilerMessage.general(causeOf(ofDriver.getFirst()))));
    }

    private String causeOf(CompilerMessage inDriver) {
        String bare = SourceText.of(submission).bare();
        if (bare.chars().filter(c -> c == '{').count()
                > bare.chars().filter(c -> c == '}').count()) {
            return "a closing brace is missing";
        }
        return "Onsite can't call your code. Keep the starter code's names and types, and don't redeclare the provided types: "
                + HumanFormat.oneLine(inDriver.message());
    }

    Failure withoutDriverLines(Failure failure) {
        Optional<Counterexample> smallest = failure.smallest()
                .map(each -> new Counterexample(
                        each.input(),
                        each.expected(),
                        each.actual(),
                        each.size(),
                        each.message(),
                        ownLine(each.line())));
        return new Failure(
                failure.test(),
                failure.input(),
                failure.expected(),
                failure.actual(),
                smallest,
                failure.message(),
                ownLine(failure.line()));
    }

    private Optional<Integer> ownLine(Optional<Integer> line) {
        return line.filter(number -> !isDriverLine(number));
    }
}
