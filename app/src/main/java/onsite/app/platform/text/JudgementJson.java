package onsite.app.platform.text;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.stream.Collectors;
import onsite.concurrency.Interleaving;
import onsite.exercise.Evidence;
import onsite.exercise.ExerciseId;
import onsite.exercise.JudgeResult;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CaseResult;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Judgement.Failure;
import onsite.exercise.Judgement.MeasuredMemory;
import onsite.exercise.Judgement.Timings;
import onsite.exercise.Language;
import onsite.exercise.TestAuthor;
import onsite.exercise.TestTotals;
import onsite.exercise.Verdict;
import onsite.integration.IntegrationEvidence;
import onsite.labs.LabResult;
import onsite.objectdesign.DesignEvidence;
import onsite.sql.SqlEvidence;

/// The one JSON form of a judgement, for `judge --json`, the API and the log.
///
/// Inputs, expected and actual answers are strings of canonical JSON, because a truncated long value is no longer valid
/// JSON.
///
/// @param followUp omitted if there is none
/// @param printed the output of `cases`, in order, truncated
/// @param testsBy omitted unless the problem was pasted
/// @param evidence omitted unless the type of exercise has its own
/// @param fallback omitted if there is none
/// @param abridgedFrom omitted if `cases` has every test that ran
public record JudgementJson(
        Verdict verdict,
        Language language,
        String problem,
        Tests tests,
        Optional<Failure> failure,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Judgement.FollowUp> followUp,
        Optional<ComplexityJson> complexity,
        Millis timings,
        long memoryBytesMax,
        String sandbox,
        List<CaseResult> cases,
        List<CompilerMessage> diagnostics,
        String printed,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<TestAuthor> testsBy,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Evidence> evidence,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> fallback,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<TestTotals> abridgedFrom) {

    /// Every record that a grader attaches to its verdicts.
    static final List<Class<?>> EVIDENCE = List.of(
            SqlEvidence.class,
            IntegrationEvidence.class,
            Interleaving.class,
            LabResult.Passed.class,
            LabResult.Failed.class,
            DesignEvidence.class);

    private static final int PRINTED_MAX = 16 * 1024;

    /// Caches the serialized test cases of live judgements. They are most of a judgement, which is sent
    /// once with its verdict, and again with its explanation.
    private static final Map<List<CaseResult>, String> CASES = Collections.synchronizedMap(new WeakHashMap<>());

    record Tests(int passed, int total) {}

    /// Exact to the microsecond.
    record Millis(BigDecimal compileMillis, BigDecimal runMillis, BigDecimal totalMillis) {
        private static BigDecimal of(Duration duration) {
            return BigDecimal.valueOf(duration.toNanos() / 1_000, 3);
        }

        private static Duration duration(BigDecimal millis) {
            return Duration.ofNanos(millis.movePointRight(6).longValue());
        }
    }

    /// Jackson mix-in for JSON names that differ from the record's.
    interface Memory {
        @JsonProperty("bytes")
        MeasuredMemory.Kind kind();

        @JsonProperty("points")
        List<MeasuredMemory.Amount> amounts();

        @JsonInclude(JsonInclude.Include.NON_ABSENT)
        Optional<MeasuredMemory> extra();
    }

    interface Amount {
        @JsonProperty("n")
        long size();
    }

    interface FollowUp {
        /// Omitted if it's false.
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean bruteForce();
    }

    interface Case {
        @JsonInclude(JsonInclude.Include.NON_ABSENT)
        Optional<Integer> stage();
    }

    interface Counterexample {
        /// May be missing.
        @JsonSetter(nulls = Nulls.AS_EMPTY)
        String message();
    }

    /// The judgement of a submission, with the submission's id first. Only for printing, because
    /// `cases` is raw text.
    public static ObjectNode of(String id, JudgeResult judgement) {
        return JsonNodeFactory.instance.objectNode().put("id", id).setAll(printable(judgement));
    }

    /// The text of [#write(JudgeResult)].
    public static String text(JudgeResult judgement) {
        return printable(judgement).toString();
    }

    private static ObjectNode printable(JudgeResult judgement) {
        return tree(judgement, List.of()).putRawValue("cases", new RawValue(casesText(judgement.cases())));
    }

    static String casesText(List<CaseResult> cases) {
        String text = CASES.get(cases);
        if (text == null) { // outside the map's lock, which all verdicts share
            text = RecordJson.write(cases);
            CASES.put(cases, text);
        }
        return text;
    }

    public static ObjectNode write(JudgeResult judgement) {
        return tree(judgement, judgement.cases());
    }

    private static ObjectNode tree(JudgeResult judgement, List<CaseResult> cases) {
        Timings timings = judgement.timings();
        String printed = judgement.cases().stream().map(CaseResult::printed).collect(Collectors.joining());
        return RecordJson.tree(new JudgementJson(
                judgement.verdict(),
                judgement.language(),
                judgement.exercise().shortText(),
                new Tests(judgement.testsPassed(), judgement.testsTotal()),
                judgement.failure(),
                judgement.followUp(),
                judgement.complexity().map(ComplexityJson::of),
                new Millis(Millis.of(timings.compile()), Millis.of(timings.run()), Millis.of(timings.total())),
                judgement.memoryBytesMax(),
                judgement.sandbox(),
                cases,
                judgement.diagnostics(),
                printed.length() <= PRINTED_MAX ? printed : printed.substring(0, PRINTED_MAX) + "…",
                judgement instanceof Judgement own ? own.evidence(TestAuthor.class) : Optional.empty(),
                judgement instanceof Judgement own ? own.evidence().filter(Record.class::isInstance) : Optional.empty(),
                judgement.fallback(),
                judgement instanceof Judgement own ? own.abridgedFrom() : Optional.empty()));
    }

    /// Parses the output of [#write(JudgeResult)].
    ///
    /// @throws IllegalArgumentException with a user-facing message if it's invalid
    public static Judgement read(JsonNode json) {
        return judgement(RecordJson.read(json, JudgementJson.class));
    }

    /// Parses a judgement from a string.
    public static Judgement read(String json) {
        return judgement(RecordJson.readKnown(json, JudgementJson.class));
    }

    /// Parses the judgement at the parser's current token.
    public static Judgement read(JsonParser json) {
        return judgement(RecordJson.readKnown(json, JudgementJson.class));
    }

    private static Judgement judgement(JudgementJson read) {
        return new Judgement(
                read.verdict,
                ExerciseId.of(read.problem),
                read.language,
                read.tests.passed,
                read.tests.total,
                read.failure,
                read.cases,
                read.diagnostics,
                read.complexity.map(ComplexityJson::complexity),
                new Timings(
                        Millis.duration(read.timings.compileMillis),
                        Millis.duration(read.timings.runMillis),
                        Millis.duration(read.timings.totalMillis)),
                read.memoryBytesMax,
                read.sandbox,
                read.followUp,
                read.evidence.or(() -> read.testsBy),
                read.fallback,
                read.abridgedFrom);
    }
}
