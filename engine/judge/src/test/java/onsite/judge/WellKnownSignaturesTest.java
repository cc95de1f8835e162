package onsite.judge;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.catalog.ProblemCatalog;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Signature;
import onsite.exercise.Signature.Method;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.Type;
import onsite.runner.go.GoDeclarationParser;
import onsite.runner.go.GoSignatureMismatches;
import onsite.runner.language.Compilation;
import onsite.runner.language.Program;
import onsite.runner.language.SnakeCase;
import onsite.runner.language.StarterCode;
import onsite.runner.run.FunctionSubmissionRunner;
import onsite.runner.run.RunLog;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// What happens to code with the signature that most people know for a similar problem. The file
/// lists one for each problem, and below it what a candidate has to change in each language.
/// Nothing below it means that the judge accepts the signature.
@Tag("long")
class WellKnownSignaturesTest {
    private static final Path FILE = Path.of("src/test/resources/onsite/judge/well-known-signatures.txt");
    private static final ProblemCatalog CATALOG = ProblemCatalog.read(Path.of("../../content"));
    private static OpenLanguages languages;

    @BeforeAll
    static void openLanguages() throws IOException {
        languages = new OpenLanguages();
    }

    @AfterAll
    static void close() {
        languages.close();
    }

    static Stream<String> signatures() throws IOException {
        return Pattern.compile("\n(?! )").splitAsStream(Files.readString(FILE).strip());
    }

    @ParameterizedTest
    @MethodSource("signatures")
    void isAcceptedOrToldEveryChange(String entry) throws Exception {
        String first = entry.lines().findFirst().orElseThrow();
        String[] parts = first.split(": ", 2);
        Problem problem = Objects.requireNonNull(CATALOG.problems().get(new Slug(parts[0])));
        Signature known = parsed(parts[1]);
        var result = new StringBuilder(first);
        for (Language language : Language.CORE) {
            misfit(problem, language, template(known, language))
                    .ifPresent(changes -> result.append("\n    ")
                            .append(language.id())
                            .append(": ")
                            .append(changes));
        }

        assertThat(result).hasToString(entry);
    }

    /// `twoSum(nums: int[]) -> int[]`, or `LRUCache(capacity: int); get(key: int) -> int`.
    private static Signature parsed(String text) {
        List<String> parts = List.of(text.split("; "));
        if (Character.isLowerCase(text.charAt(0))) {
            Method method = Method.parse(text);
            return new Signature.Function(
                    method,
                    method.result() == Type.Nothing.VOID
                            ? new Signature.Answer.Argument(
                                    method.parameters().getFirst().name())
                            : new Signature.Answer.Returned());
        }
        String constructor = parts.getFirst();
        int parenthesis = constructor.indexOf('(');
        return new Signature.ClassOf(
                constructor.substring(0, parenthesis),
                Signature.parseParameters(constructor.substring(parenthesis + 1, constructor.length() - 1)),
                parts.stream().skip(1).map(Method::parse).toList());
    }

    private static String template(Signature known, Language language) {
        String code = StarterCode.of(known, language);
        return switch (known) {
            case Signature.Function(Method method, var answer) ->
                code.replace(SnakeCase.of(method.name()), method.name());
            case Signature.ClassOf type -> code.replace("func New" + type.name(), "func Constructor");
        };
    }

    private static Optional<String> misfit(Problem problem, Language language, String template) throws Exception {
        Submission submission = SignatureAdapters.adapted(problem, Submission.of(problem.slug(), language, template));
        String source = submission.files().firstEntry().getValue();
        if (language == Language.GO) { // without compiling, which would take much longer
            return changes(GoSignatureMismatches.of(problem.signature(), new GoDeclarationParser(source)));
        }
        Compilation<Program> compilation = languages.get(language).compile(submission, problem.signature());
        try (Program program = ((Compilation.Done<Program>) compilation).program()) {
            RunLog log = new FunctionSubmissionRunner(true)
                    .run(
                            program,
                            problem.limits(),
                            problem.limits().cpuMax(),
                            List.of(problem.examples().getFirst().input()),
                            (test, outcome) -> true);
            return changes(log.unloadable().map(RunLog.Unloadable::message));
        }
    }

    private static Optional<String> changes(Optional<String> message) {
        return message.map(text -> {
            assertThat(text).startsWith(Judgement.SIGNATURE_MISMATCH);
            return text.substring(Judgement.SIGNATURE_MISMATCH.length());
        });
    }
}
