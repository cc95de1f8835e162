package onsite.app.interview.tutor;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.Feature;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.modelclient.LanguageModelClient;
import onsite.app.platform.modelclient.ReplyFormat;
import onsite.app.platform.registry.HintLog;
import onsite.app.platform.registry.TutorExchange;
import onsite.app.platform.roundkinds.ClarifyingQuestions;
import onsite.app.platform.store.JournalEntry;
import onsite.catalog.InputNotation;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.localmodels.questions.StatementSentenceAnswers;
import onsite.rubrics.Exchange;
import onsite.rubrics.TutorRequest;
import onsite.rubrics.TutorTurn;

/// Has the tutor answer one question, and stores the reply.
final class TutorConversation {
    private static final int WORDS_MAX = 400;

    /// Twice what the prompt allows. More than that isn't one step.
    private static final int HELP_WORDS_MAX = 120;

    private static final int CHARACTERS_MAX = 5_000;

    private static final Pattern LABEL = Pattern.compile("(?im)^\\W*checked by (running|onsite)");

    /// Older questions were about other code.
    private static final Duration ONE_ATTEMPT = Duration.ofDays(1);

    private final AppContext app;
    private final List<Feature> features;
    private final TutorJudge judge;
    private final UserContext user;
    private final TutorTopic topic;
    private final String question;
    private final List<TutorExchange> earlier;
    private final Optional<CodeEvidence> evidence;

    /// Blocks until the code is judged.
    TutorConversation(
            AppContext app,
            List<Feature> features,
            TutorJudge judge,
            UserContext user,
            TutorTopic topic,
            String question) {
        this.app = app;
        this.features = features;
        this.judge = judge;
        this.user = user;
        this.topic = topic;
        this.question = question;
        earlier = new HintLog(user.journal())
                .conversation(topic.id()).stream()
                        .filter(entry -> entry.at().isAfter(app.now().minus(ONE_ATTEMPT)))
                        .map(JournalEntry::body)
                        .toList();
        Optional<Problem> problem = user.problems().find(topic.id());
        // In other exercises, the starter code may be the program to fix.
        Optional<Submission> code =
                problem.isPresent() ? topic.work().ownCode() : topic.work().code();
        evidence = code.flatMap(
                each -> judge.explained(user, each).map(judgement -> new CodeEvidence(each, judgement, problem)));
    }

    /// @param isHidden whether the candidate sees neither the request nor the raw reply
    String request(boolean isHidden) {
        var facts = new LinkedHashMap<String, String>();
        topic.brief()
                .ifPresent(brief -> brief.facts().forEach((number, fact) -> {
                    if (!StatementSentenceAnswers.isQuote(number)) {
                        facts.put(number.toString(), fact.question() + " " + fact.answer());
                    }
                }));
        var conversation = new ArrayList<Exchange>();
        String said = "";
        for (TutorExchange each : earlier) {
            conversation.add(new Exchange(said, each.question()));
            said = TutorLine.plain(each);
        }
        conversation.add(new Exchange(said, question));
        String code = topic.work()
                .code()
                .map(each -> new NumberedSource(each).listing())
                .orElse("");
        String statement = topic.name() + "\n\n" + topic.statement();
        return new TutorRequest(statement, facts, notes(isHidden), code, conversation, isHidden && fails()).text();
    }

    private SequencedMap<String, String> notes(boolean isHidden) {
        var notes = new LinkedHashMap<String, String>();
        if (isHidden) {
            topic.brief().ifPresent(brief -> {
                notes.put("approach", brief.approach());
                notes.put("complexity", brief.complexity());
            });
        }
        notes.put(
                "judge",
                evidence.map(found -> found.report(features, app.content())).orElse("No code has been judged."));
        evidence.filter(CodeEvidence::takesInput).ifPresent(found -> {
            Problem problem = found.problem().orElseThrow();
            notes.put(
                    "input format",
                    InputNotation.showInput(
                            problem.signature(), problem.examples().getFirst().input()));
            found.failingInput()
                    .flatMap(failing -> judge.recording(user.person(), problem, found.code(), failing.input()))
                    .ifPresent(recording -> notes.put("recording of the failing run", RecordingText.of(recording)));
        });
        notes.values().removeIf(String::isBlank);
        return notes;
    }

    private boolean fails() {
        return evidence.filter(found -> !found.passes()).isPresent();
    }

    /// Blocks until the model has replied. After a false claim, it gets one more try.
    TutorExchange ask(LanguageModelClient model) throws LanguageModelClient.Unavailable, RefutedClaimException {
        var request = new LanguageModelClient.Message("user", request(true));
        String name = model.server().model();
        String first = model.reply(List.of(request), ReplyFormat.JSON);
        try {
            return take(first, name, true);
        } catch (RefutedClaimException e) {
            return take(
                    model.reply(
                            List.of(
                                    request,
                                    new LanguageModelClient.Message("assistant", first),
                                    new LanguageModelClient.Message("user", correction(e))),
                            ReplyFormat.JSON),
                    name,
                    true);
        }
    }

    static String correction(RefutedClaimException refuted) {
        return refuted.sentence() + " Send the whole JSON object again, without any claim that you can't back up.";
    }

    /// Checks a reply, and stores it.
    ///
    /// @param isHidden as in [#request]
    TutorExchange take(String reply, String model, boolean isHidden) throws RefutedClaimException {
        TutorTurn turn = TutorTurn.parse(reply)
                .orElseThrow(
                        () -> new RefutedClaimException("The reply wasn't the JSON object that Onsite asked for."));
        List<Integer> facts = turn.facts().stream()
                .filter(id -> id.matches("-?\\d{1,9}"))
                .map(Integer::valueOf)
                .toList();
        String prepared = topic.brief().map(brief -> brief.answers(facts)).orElse("");
        if (prepared.isEmpty() && turn.words().chars().noneMatch(Character::isLetterOrDigit)) {
            throw new RefutedClaimException("The reply didn't say anything.");
        }
        if (LABEL.matcher(turn.words()).find()) {
            throw new RefutedClaimException("The reply's words imitated one of Onsite's labels.");
        }
        boolean hasSecret =
                !topic.isFree() && evidence.filter(CodeEvidence::isFinished).isEmpty();
        boolean helps = helps(turn);
        requireOneStep(turn, hasSecret, helps);
        boolean provesLine = isHidden && fails();
        List<String> checked = check(turn, provesLine);
        String words = provesLine ? turn.words() : turn.words() + uncheckedLine(turn);
        var exchange =
                new TutorExchange(question, prepared, model, words, checked, hasSecret && helps && !wasAccepted());
        new HintLog(user.journal()).record(topic.id(), exchange, app.now());
        return exchange;
    }

    private boolean wasAccepted() {
        Optional<Submission> code = topic.work().code();
        if (code.isEmpty()) {
            return false;
        }
        ExerciseId stage = code.get().exercise();
        return user.hasSolvedToday(stage, app.now())
                || user.journal()
                        .history()
                        .lastAccepted(stage, Optional.empty())
                        .filter(accepted ->
                                accepted.submission().files().equals(code.get().files()))
                        .isPresent();
    }

    /// An input or a line is help, whatever the model says, unless an error message has that line.
    private boolean helps(TutorTurn turn) {
        Optional<Integer> errorLine =
                evidence.flatMap(found -> found.judgement().failure()).flatMap(Judgement.Failure::firstLine);
        boolean findsLine = turn.line().isPresent()
                && !turn.line().map(TutorTurn.Line::number).equals(errorLine);
        return turn.help() > 0 || findsLine || !turn.input().isEmpty();
    }

    private void requireOneStep(TutorTurn turn, boolean hasSecret, boolean helps) throws RefutedClaimException {
        String words = turn.words();
        int wordsMax = fails() && helps ? HELP_WORDS_MAX : WORDS_MAX;
        if (words.length() > CHARACTERS_MAX || words.split("\\s+", -1).length > wordsMax) {
            throw new RefutedClaimException("The reply was too long.");
        }
        boolean isFirstHelp = earlier.stream().noneMatch(TutorExchange::counted);
        if (hasSecret && !wasAccepted() && (words.contains("```") || (isFirstHelp && quotesRepair(turn)))) {
            throw new RefutedClaimException("The reply wrote code instead of giving one step.");
        }
    }

    private boolean quotesRepair(TutorTurn turn) {
        String words = ClaimCheck.withoutSpaces(turn.words());
        String own = ClaimCheck.withoutSpaces(
                topic.work().code().map(code -> code.files().toString()).orElse(""));
        return turn.repair().values().stream()
                .flatMap(String::lines)
                .map(ClaimCheck::withoutSpaces)
                .anyMatch(line -> line.length() >= ClaimCheck.TELLING_CHARACTERS_MIN
                        && words.contains(line)
                        && !own.contains(line));
    }

    /// @return what the judge has confirmed, as sentences
    private List<String> check(TutorTurn turn, boolean provesLine) throws RefutedClaimException {
        if (!turn.input().isEmpty() && evidence.filter(CodeEvidence::takesInput).isEmpty()) {
            throw new RefutedClaimException("The reply named an input, but Onsite can't run one here.");
        }
        if (evidence.isEmpty()) {
            return List.of();
        }
        CodeEvidence found = evidence.get();
        String known = earlier.stream()
                .map(each -> each.question() + "\n" + each.checked())
                .collect(Collectors.joining("\n", question + "\n", ""));
        var claims = new ClaimCheck(app, judge, user.person(), found, known);
        if (provesLine) {
            claims.requireNoOtherLine(turn);
        }
        if (fails() && found.takesInput()) {
            claims.requireNoOtherInput(turn);
        }
        var checked = new ArrayList<String>();
        if (!turn.input().isEmpty()) {
            checked.add(claims.input(turn.input()));
        }
        if (provesLine && turn.line().isPresent()) {
            checked.add(claims.line(turn.line().get(), turn.repair()));
        }
        // The verdict stands next to the words, in case they praise wrong code or fault right code.
        if (checked.isEmpty() && topic.work().edited()) {
            checked.add(found.passes() ? "Your code passed when you asked." : "Your code failed when you asked.");
        }
        return List.copyOf(checked);
    }

    private String uncheckedLine(TutorTurn turn) throws RefutedClaimException {
        if (turn.line().isEmpty() || topic.work().code().isEmpty()) {
            return "";
        }
        var source = new NumberedSource(topic.work().code().get());
        return "\n\nSee " + source.describe(source.resolve(turn.line().get())) + ".";
    }

    /// The prepared answer that the question clearly asks for, in Markdown; may be empty.
    String clarification() {
        return topic.brief()
                .map(brief -> {
                    var match = ClarifyingQuestions.meant(app.understanding(), question, brief.facts());
                    return match.sure() ? brief.answers(match.questions()) : "";
                })
                .orElse("");
    }
}
