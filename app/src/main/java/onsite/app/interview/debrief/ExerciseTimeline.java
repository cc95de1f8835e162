package onsite.app.interview.debrief;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.interview.conversation.InterviewConversation;
import onsite.app.interview.mock.CandidateWork;
import onsite.app.interview.mock.CandidateWork.Judged;
import onsite.app.interview.mock.CodeSnapshots;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.platform.roundkinds.FailingInputQuestion;
import onsite.app.platform.rounds.ConversationLine;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.rounds.RoundTimeline;
import onsite.app.platform.store.StoredSubmission;
import onsite.catalog.InputNotation;
import onsite.debrief.Moment;
import onsite.debrief.Timeline;
import onsite.debrief.Timeline.Entry;
import onsite.debrief.Timeline.Kind;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.exercise.Verdict;
import onsite.exercise.text.HumanFormat;
import onsite.interviewer.Line;
import onsite.interviewer.Move;
import onsite.interviewer.Topic;

/// Puts the messages, the code and the verdicts of one exercise of a round in order.
public final class ExerciseTimeline {

    private static final int TEST_CHARACTERS_MAX = 600;

    /// The code at some moment.
    public record Version(Moment moment, Submission code) {}

    private static final Pattern LATER_OPENING = Pattern.compile("opening-([2-9])");

    private final MockUserContext mock;
    private final RoundState round;
    private final RoundExerciseState item;
    private final CandidateWork work;
    private final List<MockEventLog.Event> events;
    private final List<Judged> judged;

    public ExerciseTimeline(MockUserContext mock, RoundState round, RoundExerciseState item) {
        this.mock = mock;
        this.round = round;
        this.item = item;
        work = new CandidateWork(mock, round, item);
        events = new MockEventLog(mock.user().journal()).of(round.id());
        judged = work.judged();
    }

    /// Whether the round stored the interviewer's words and the code at each turn.
    public boolean isComplete() {
        return round.retraceable()
                && item.messages().allMatch(seq -> item.reply(seq).spoken().isPresent())
                && item.room().isEmpty()
                && mock.exercise(item).isPresent()
                && isUnchanged();
    }

    /// A pasted problem may have been edited since.
    private boolean isUnchanged() {
        Optional<Problem> today = mock.user().problems().find(item.exercise());
        return !item.exercise().isPasted()
                || mock.problem(item).map(Problem::version).equals(today.map(Problem::version));
    }

    /// Of the event with this sequence number.
    Moment moment(int seq) {
        return new Moment(
                item.index(), events.get(Math.clamp(seq, 0, events.size() - 1)).at(), item.at(seq));
    }

    /// A submission in the shared editor isn't an event of the round.
    Moment moment(Judged submission) {
        if (item.isProblem()) {
            return moment(submission.seq());
        }
        Duration clock = new RoundTimeline(mock.user().journal()).usedOn(round, item.index(), submission.at());
        return new Moment(item.index(), submission.at(), clock);
    }

    /// Oldest first, each different from the one before.
    public List<Version> versions() {
        List<Version> all = new ArrayList<>();
        new CodeSnapshots(mock.user().journal())
                .all(round.conversation(item.index()))
                .forEach((turn, code) -> submission(code).ifPresent(it -> all.add(new Version(moment(turn), it))));
        judged.forEach(each -> all.add(new Version(moment(each), each.submission())));
        ownRuns().forEach((seq, run) -> all.add(new Version(moment(seq), run.submission())));
        round.endedAt()
                .ifPresent(end -> submission(work.snapshot())
                        .ifPresent(last -> all.add(new Version(new Moment(item.index(), end, item.used()), last))));
        all.sort(Comparator.comparing(version -> version.moment().at()));
        return IntStream.range(0, all.size())
                .filter(i -> i == 0
                        || !all.get(i)
                                .code()
                                .files()
                                .equals(all.get(i - 1).code().files()))
                .mapToObj(all::get)
                .toList();
    }

    /// The code that the candidate had when they did something at this time; empty for the starter code.
    public Optional<Submission> codeAt(Instant time) {
        return versions().reversed().stream()
                .filter(version -> !version.moment().at().isAfter(time))
                .findFirst()
                .map(Version::code);
    }

    private Optional<Submission> submission(CodeSnapshots.Code code) {
        if (code.files().isEmpty() || !item.room().isEmpty()) {
            return Optional.empty();
        }
        try {
            return Language.of(code.language())
                    .map(language -> new Submission(item.exercise(), language, code.files(), Optional.empty()));
        } catch (IllegalArgumentException _) {
            return Optional.empty(); // it may have been imported
        }
    }

    /// By sequence number. The run right before a submission may be Onsite's check of a dry run.
    private SortedMap<Integer, StoredSubmission> ownRuns() {
        var runs = new TreeMap<Integer, StoredSubmission>();
        for (RoundExerciseState.Sent run : item.runs()) {
            boolean isCheck = item.submissions().stream()
                    .anyMatch(sent -> sent.seq() == run.seq() + 1
                            && item.at(sent.seq()).minus(item.at(run.seq())).toSeconds() == 0);
            if (!isCheck) {
                mock.user().journal().history().find(run.id()).ifPresent(stored -> runs.put(run.seq(), stored));
            }
        }
        return runs;
    }

    public Timeline all() {
        List<Entry> entries = new ArrayList<>();
        versions().forEach(version -> entries.add(new Entry(Kind.WORK, version.moment(), work.text(version.code()))));
        entries.addAll(conversation().entries());
        if (!item.notes().isBlank()) {
            entries.add(new Entry(
                    Kind.CANDIDATE,
                    new Moment(item.index(), round.endedAt().orElseGet(mock.app()::now), item.used()),
                    item.notes()));
        }
        entries.sort(Comparator.comparing(entry -> entry.moment().at()));
        return new Timeline(entries);
    }

    /// Without the versions of the code, and what's typed but not sent.
    public Timeline conversation() {
        List<Entry> entries = new ArrayList<>();
        item.tests().forEach(test -> entries.add(entry(test)));
        ownRuns()
                .forEach((seq, run) -> run.judgement()
                        .ifPresent(result ->
                                entries.add(new Entry(Kind.RESULT, moment(seq), "Test run: " + result.label()))));
        judged.forEach(each -> entries.add(entry(each)));
        List<ConversationLine> lines =
                InterviewConversation.of(mock, round, item).lines();
        Set<ConversationLine> graded = graded(lines);
        lines.stream()
                .filter(line -> !line.line().words().isBlank())
                .forEach(line -> entries.add(
                        graded.contains(line) ? entry(line) : entry(line).asAside()));
        entries.sort(Comparator.comparing(entry -> entry.moment().at()));
        return new Timeline(entries);
    }

    /// Without a behavioral round's introduction, and the candidate's closing questions.
    private static Set<ConversationLine> graded(List<ConversationLine> lines) {
        boolean hasIntroduction = lines.stream().anyMatch(line -> line.line().topic() instanceof Topic.Introduction);
        List<ConversationLine> asked = lines.stream()
                .dropWhile(line -> hasIntroduction && !asksTheQuestion(line.line()))
                .toList();
        Predicate<ConversationLine> isBeforeClosing = line -> !(line.line().topic() instanceof Topic.OwnQuestions);
        Stream<ConversationLine> afterthoughts = asked.stream()
                .dropWhile(isBeforeClosing)
                .filter(line -> line.mine() && !line.line().aside());
        return Stream.concat(asked.stream().takeWhile(isBeforeClosing), afterthoughts)
                .collect(Collectors.toSet());
    }

    private static boolean asksTheQuestion(Line line) {
        return line.move() == Move.OPEN && !(line.topic() instanceof Topic.Introduction);
    }

    /// The ids of the lines that were said before this time. The opening of a later stage is left out, because a retry
    /// says it again.
    public Set<String> linesBefore(Instant time) {
        List<ConversationLine> lines =
                InterviewConversation.of(mock, round, item).lines();
        Optional<ConversationLine> opening =
                lines.stream().filter(line -> line.line().move() == Move.OPEN).findFirst();
        return lines.stream()
                .filter(line -> entry(line).moment().at().isBefore(time))
                .filter(line -> line.line().move() != Move.OPEN || opening.equals(Optional.of(line)))
                .map(ConversationLine::id)
                .collect(Collectors.toSet());
    }

    private Entry entry(RoundExerciseState.OwnTest test) {
        String input = mock.problem(item)
                .map(problem -> InputNotation.showInput(problem.signature(), test.input()))
                .orElse(test.input());
        return new Entry(
                Kind.WORK,
                moment(test.seq()),
                HumanFormat.oneLine("Test: %s → %s %s"
                        .formatted(
                                HumanFormat.truncate(input, TEST_CHARACTERS_MAX),
                                HumanFormat.truncate(test.expected(), TEST_CHARACTERS_MAX),
                                test.trace())));
    }

    private Entry entry(Judged submission) {
        return new Entry(
                Kind.RESULT, moment(submission), "Submission: " + finding(mock.problem(item), submission.judgement()));
    }

    /// The verdict, with what failed.
    static String finding(Optional<Problem> problem, Judgement judgement) {
        if (problem.isPresent() && judgement.verdict() != Verdict.ACCEPTED) {
            return FailingInputQuestion.of(problem.get().signature(), judgement)
                    .finding()
                    .strip();
        }
        String message = judgement
                .failure()
                .map(Judgement.Failure::firstMessage)
                .map(HumanFormat::capitalize)
                .orElse("");
        return (judgement.label() + ". " + message).strip();
    }

    Entry entry(ConversationLine line) {
        Moment moment = judged.stream()
                .filter(each -> each.lineId().equals(line.id()))
                .findFirst()
                .map(this::moment)
                .or(() -> stageChange(line))
                .orElseGet(() -> moment(line.seq()));
        var entry = new Entry(
                line.mine() ? Kind.CANDIDATE : Kind.INTERVIEWER,
                moment,
                line.line().words());
        // Prepared facts are Markdown.
        return line.byModel() && item.reply(line.seq()).facts().isEmpty() ? entry.asPlain() : entry;
    }

    /// When the stage began that a line opens; empty for any other line.
    private Optional<Moment> stageChange(ConversationLine line) {
        Matcher opening = LATER_OPENING.matcher(line.id());
        if (!opening.matches()) {
            return Optional.empty();
        }
        return mock.workspace(round, item).stream()
                .flatMap(workspace -> workspace.stageChanges().stream())
                .skip(Integer.parseInt(opening.group(1)) - 2L)
                .findFirst()
                .map(at -> new Moment(
                        item.index(), at, new RoundTimeline(mock.user().journal()).usedOn(round, item.index(), at)));
    }
}
