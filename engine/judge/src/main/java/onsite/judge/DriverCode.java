package onsite.judge;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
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
import onsite.runner.language.StarterCode;

/// Adds a problem's [Driver] to a submission without moving any of its lines, and keeps the driver's own lines out of
/// what the candidate is told.
record DriverCode(Driver driver, Signature signature, Submission submission) {
    private static final Pattern TYPE_DECLARATION = Pattern.compile(
            "\\b(?:class|interface|record|struct|type)\\s+(\\w+)\\s*(?:[{:(]|struct|interface|extends|implements)");

    private static final Pattern GO_RECEIVER = Pattern.compile("func\\s*\\([^)]*?(\\w+)\\s*\\)");
    private static final Pattern TAKES_SELF = Pattern.compile("def\\s+\\w+\\s*\\(\\s*self\\b");

    static DriverCode of(Problem problem, Submission submission) {
        return new DriverCode(problem.driver(submission.language()), problem.signature(), submission);
    }

    /// Whether the driver asks for the signature's own function, and gives nothing. Such a driver repeats the call to
    /// make it measurable, and the tests also work without it.
    boolean onlyRepeats() {
        return driver.callsSolution()
                && driver.given().isBlank()
                && driver.starter()
                        .strip()
                        .equals(StarterCode.of(signature, submission.language()).strip());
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
        Optional<SourceText.Function> found = entryFunction(source, asked.method());
        if (found.isEmpty()) {
            return driver.call();
        }
        SourceText.Function function = found.get();
        Language language = submission.language();
        String head = source.bare().substring(function.start());
        String spelling = function.name();
        String call =
                language == Language.PYTHON ? driver.call() : driver.call().replace(name + "(", spelling + "(");
        if (language == Language.GO) {
            return onReceiver(call, spelling, head);
        }
        if (SignatureAdapters.declares(source, "Solution")) {
            return call;
        }
        Optional<String> owner = source.classOf(function, language);
        if (owner.isPresent()) {
            return call.replace("Solution()", owner.get() + "()");
        }
        if (language == Language.PYTHON) {
            String method = TAKES_SELF.matcher(head).lookingAt() ? spelling : "staticmethod(" + spelling + ")";
            return "class Solution:\n    %s = %s\n%s".formatted(spelling, method, call);
        }
        return call.replace("Solution().", "::"); // C++; the other languages' drivers call functions anyway
    }

    /// A helper may have almost the same name. The number of parameters decides, and then the spelling.
    private static Optional<SourceText.Function> entryFunction(SourceText source, Signature.Method asked) {
        int parameters = asked.parameters().size();
        return source.functions().stream()
                .filter(each -> NameMatcher.alike(each.name(), asked.name()))
                .min(Comparator.comparing(
                                (SourceText.Function each) -> each.name().startsWith("_"))
                        .thenComparing(each -> each.parameters().size() != parameters)
                        .thenComparing(each -> GO_RECEIVER
                                .matcher(source.bare().substring(each.start()))
                                .lookingAt())
                        .thenComparing(each -> !each.name().equals(asked.name())));
    }

    /// Calls a Go method on a new value of its type. The driver's own method has the same name, and follows `) `.
    ///
    /// @param head the code from the function's declaration on
    private static String onReceiver(String call, String name, String head) {
        Matcher receiver = GO_RECEIVER.matcher(head);
        return receiver.lookingAt()
                ? call.replaceAll("(?<!\\) )\\b" + name + "\\(", "new(%s).%s(".formatted(receiver.group(1), name))
                : call;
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
        List<CompilerMessage> ofDriver =
                messages.stream().filter(this::isInDriver).toList();
        List<CompilerMessage> own =
                messages.stream().filter(each -> !ofDriver.contains(each)).toList();
        if (ofDriver.isEmpty() || own.stream().anyMatch(each -> each.error() && each.line() > 0)) {
            return new Compilation.Rejected<>(own);
        }
        return new Compilation.Rejected<>(List.of(CompilerMessage.general(causeOf(ofDriver.getFirst()))));
    }

    /// Whether the compiler refused the driver's call, as it does for a private method or another parameter type.
    boolean failedInDriver(Compilation<Program> compilation) {
        return compilation instanceof Compilation.Rejected(List<CompilerMessage> messages)
                && messages.stream().anyMatch(this::isInDriver);
    }

    private boolean isInDriver(CompilerMessage message) {
        return message.file().equals(mainFile()) && isDriverLine(message.line());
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
