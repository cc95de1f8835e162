package onsite.app.interview.tutor;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.text.RefusalException;
import onsite.exercise.Judgement;
import onsite.exercise.Problem;
import onsite.exercise.Signature;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import onsite.rubrics.TutorTurn;

/// Checks what a model claims about the candidate's code.
///
/// @param known everything that the candidate has said, or has been shown as true
record ClaimCheck(AppContext app, TutorJudge judge, PersonId person, CodeEvidence evidence, String known) {
    /// A shorter line of code, such as `return 0`, also occurs in ordinary sentences.
    static final int TELLING_CHARACTERS_MIN = 12;

    private static final Pattern LINE_NUMBERS = Pattern.compile(
            "(?i)\\blines?(?: number)?[ :#`*]*\\d+(?:(?:,? and |, | or | to |[-–])\\d+)*|\\b\\d+(?:st|nd|rd|th) line\\b");
    private static final Pattern SPELLED_LINE = Pattern.compile(
            "(?i)\\b(?:in|on|at) line (?:one|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|\\w+teen)\\b");
    private static final Pattern NUMBER = Pattern.compile("\\d+");

    /// Such as `nums = [1, 2]` or `s = "ab"`. A plain number is more often a variable's value along the way.
    private static final Pattern ARGUMENT = Pattern.compile("\\b(\\w+) ?= ?(\\[[^\\]]*]|\"[^\"]*\")");

    /// Such as `fails on [1, 2]`.
    private static final Pattern UNNAMED_ARGUMENT =
            Pattern.compile("(?i)\\b(?:fails?|breaks?|crash(?:es)?|wrong) (?:on|for) `?(\\[[^\\]]*]|\"[^\"]*\")");

    /// @return what happens on the input, as a sentence
    String input(String typed) throws RefutedClaimException {
        Problem problem = evidence.problem().orElseThrow();
        String input;
        try {
            input = app.inputCheck().inputs(problem, typed, 1).getFirst();
        } catch (RefusalException e) {
            throw new RefutedClaimException("The reply named an invalid input. " + e.getMessage());
        }
        boolean isFollowUp = judge.isFollowUp(person, problem, input);
        if (isFollowUp && !evidence.passes()) {
            throw new RefutedClaimException("The reply named an input that's outside the constraints.");
        }
        Judgement run = judge.verdict(person, evidence.code(), new TestScope.Custom(List.of(input)))
                .orElseThrow(() -> new RefutedClaimException("The reply named an input that Onsite couldn't run."));
        if (run.verdict() == Verdict.ACCEPTED) {
            throw new RefutedClaimException("The reply named an input that the code gets right.");
        }
        FailingInput failing = run.failure()
                .flatMap(FailingInput::of)
                .orElseThrow(() -> new RefutedClaimException(
                        "The reply named an input that's too long, or isn't why the code fails."));
        return failing.describe(problem.signature()) + (isFollowUp ? " That input belongs to the follow-up." : "");
    }

    /// @return what the repair proves, as a sentence
    String line(TutorTurn.Line line, Map<TutorTurn.Line, String> repair) throws RefutedClaimException {
        return new RepairCheck(evidence, code -> judge.verdict(person, code, new TestScope.All())).prove(line, repair);
    }

    /// Keeps a model from getting around [#line] by putting the number into its words.
    void requireNoOtherLine(TutorTurn turn) throws RefutedClaimException {
        Set<String> allowed = new HashSet<>(lineNumbers(known));
        turn.line().ifPresent(line -> allowed.add(String.valueOf(line.number())));
        evidence.judgement()
                .failure()
                .flatMap(Judgement.Failure::firstLine)
                .ifPresent(line -> allowed.add(line.toString()));
        if (!allowed.containsAll(lineNumbers(turn.words()))
                || SPELLED_LINE.matcher(turn.words()).find()
                || quotesLine(turn)) {
            throw new RefutedClaimException("The reply named a line that it hadn't proved.");
        }
    }

    /// Quoting a whole line points at it, too. Next to a proven line, a quote is only context.
    private boolean quotesLine(TutorTurn turn) {
        String words = withoutSpaces(turn.words());
        String mentioned = withoutSpaces(known);
        return turn.line().isEmpty()
                && evidence.code().files().values().stream()
                        .flatMap(String::lines)
                        .map(line -> withoutSpaces(line).replaceFirst("[;:{]$", ""))
                        .anyMatch(line -> line.length() >= TELLING_CHARACTERS_MIN
                                && words.contains(line)
                                && !mentioned.contains(line));
    }

    private static List<String> lineNumbers(String text) {
        return LINE_NUMBERS
                .matcher(text)
                .results()
                .flatMap(found -> NUMBER.matcher(found.group()).results())
                .map(MatchResult::group)
                .toList();
    }

    /// Keeps a model from getting around [#input] likewise.
    void requireNoOtherInput(TutorTurn turn) throws RefutedClaimException {
        Problem problem = evidence.problem().orElseThrow();
        if (!(problem.signature() instanceof Signature.Function function)) {
            return;
        }
        List<String> parameters =
                function.method().parameters().stream().map(each -> each.name()).toList();
        String allowed = withoutSpaces(known
                + turn.input()
                + evidence.failingInput().map(FailingInput::input).orElse("")
                + evidence.code().files()
                + problem.statement());
        Stream<String> named = ARGUMENT.matcher(turn.words())
                .results()
                .filter(found -> parameters.contains(found.group(1)))
                .map(found -> found.group(2));
        Stream<String> unnamed =
                UNNAMED_ARGUMENT.matcher(turn.words()).results().map(found -> found.group(1));
        if (Stream.concat(named, unnamed).anyMatch(value -> !allowed.contains(withoutSpaces(value)))) {
            throw new RefutedClaimException("The reply named an input that Onsite wasn't asked to run.");
        }
    }

    static String withoutSpaces(String text) {
        return text.replaceAll("\\s", "");
    }
}
