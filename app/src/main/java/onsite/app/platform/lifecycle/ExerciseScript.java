package onsite.app.platform.lifecycle;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import onsite.app.platform.registry.ExerciseStage;
import onsite.app.platform.registry.LazyContent;
import onsite.app.platform.report.ReportBlock;
import onsite.app.platform.roundkinds.InterviewScript;
import onsite.app.platform.rounds.TimedStages;
import onsite.catalog.Diagnostics;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.ExerciseId;
import onsite.exercise.InterviewerNotes.Question;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.interviewer.Agenda;
import onsite.interviewer.Brief;
import onsite.interviewer.WorkCheck;
import onsite.localmodels.questions.StatementSentenceAnswers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Briefs the interviewer on an exercise of any [ExerciseType], from its statement, its hints and its [BriefFile].
/// Thread-safe.
final class ExerciseScript<E> implements InterviewScript {
    private static final Logger log = LoggerFactory.getLogger(ExerciseScript.class);

    /// Keeps a brief's hints apart from the exercise's own hints for other stages.
    private static final int HINT_NUMBERS_PER_STAGE = 1_000;

    private final ExerciseType<E> type;
    private final InterviewAdapter<E> adapter;
    private final LazyContent<SequencedMap<Slug, E>> exercises;

    /// One brief for each stage.
    private final LazyContent<Map<Wording, List<Brief>>> cache = new LazyContent<>(_ -> new ConcurrentHashMap<>());

    private record Wording(Slug exercise, Language language) {}

    ExerciseScript(ExerciseType<E> type, InterviewAdapter<E> adapter, LazyContent<SequencedMap<Slug, E>> exercises) {
        this.type = type;
        this.adapter = adapter;
        this.exercises = exercises;
    }

    @Override
    public Optional<Brief> brief(ExerciseId id, int stage, LoadedContent content) {
        return brief(id, stage, Language.JAVA, content);
    }

    @Override
    public Optional<Brief> brief(ExerciseId id, int stage, Language language, LoadedContent content) {
        return Optional.ofNullable(exercises.of(content).get(id.slug()))
                .map(exercise -> cache.of(content)
                        .computeIfAbsent(
                                new Wording(id.slug(), language),
                                _ -> briefs(adapter.wordedFor(exercise, language), content)))
                .filter(briefs -> stage <= briefs.size())
                .map(briefs -> briefs.get(stage - 1));
    }

    Optional<BriefFile> read(E exercise, LoadedContent content, Diagnostics diagnostics) {
        int stages = adapter.statements(exercise).size();
        return BriefFile.read(content.root(), type.names().folder(), type.slug(exercise), stages, diagnostics);
    }

    private List<Brief> briefs(E exercise, LoadedContent content) {
        var diagnostics = new Diagnostics();
        int stages = adapter.statements(exercise).size();
        List<BriefFile.Stage> notes = read(exercise, content, diagnostics)
                .map(BriefFile::stages)
                .orElseGet(() -> Collections.nCopies(stages, BriefFile.Stage.EMPTY));
        diagnostics.all().forEach(diagnostic -> log.warn("left out: {}", diagnostic));
        return IntStream.rangeClosed(1, stages)
                .mapToObj(stage -> stageBrief(exercise, stage, notes.get(stage - 1)))
                .toList();
    }

    private Brief stageBrief(E exercise, int stage, BriefFile.Stage notes) {
        SortedMap<Integer, String> hints = hints(exercise, stage, notes);
        return new Brief(
                statement(exercise, stage),
                facts(exercise, stage, notes),
                notes.approach(),
                hints,
                hints.isEmpty() ? 0 : hints.firstKey(),
                notes.followUps(),
                "",
                agenda(exercise, stage));
    }

    /// The current stage comes first, as on the page.
    private String statement(E exercise, int stage) {
        List<String> statements = adapter.statements(exercise);
        var text = new StringJoiner("\n\n").add(statements.get(stage - 1));
        for (int earlier = stage - 1; earlier > 0; earlier--) {
            text.add("# Earlier, in " + stageName(exercise, earlier)).add(statements.get(earlier - 1));
        }
        return text.add(adapter.background(exercise)).toString().strip();
    }

    /// A stage may overturn what held before. So earlier facts are left out, and earlier quotes name their stage.
    private SortedMap<Integer, Question> facts(E exercise, int stage, BriefFile.Stage notes) {
        var facts = new TreeMap<>(adapter.clarifications(exercise, stage));
        Brief.numbered(notes.facts()).forEach((index, fact) -> facts.put(BriefFile.FACTS_MAX * stage + index, fact));
        SortedMap<Integer, Question> quotes = new TreeMap<>(StatementSentenceAnswers.of(adapter.background(exercise)));
        for (int quoted = 1; quoted <= stage; quoted++) {
            int offset = quotes.size();
            String source = quoted == stage ? "" : "We covered that in " + stageName(exercise, quoted) + ". ";
            StatementSentenceAnswers.of(adapter.statements(exercise).get(quoted - 1))
                    .forEach((number, quote) -> quotes.put(
                            offset + number, new Question(quote.question(), source + quote.answer(), List.of())));
        }
        facts.putAll(quotes);
        return facts;
    }

    /// The editor's hints keep their numbers, so that each counts once.
    private SortedMap<Integer, String> hints(E exercise, int stage, BriefFile.Stage notes) {
        var hints = new TreeMap<Integer, String>();
        type.code()
                .flatMap(editor -> editor.guidance(exercise, stage))
                .ifPresent(own -> own.hints().forEach(hint -> hints.put(hint.number(), hint.text())));
        if (hints.isEmpty()) {
            int first = adapter.statements(exercise).size() == 1 ? 0 : HINT_NUMBERS_PER_STAGE * stage;
            notes.hints().forEach(hint -> hints.put(first + hints.size(), hint));
        }
        return hints;
    }

    private Agenda agenda(E exercise, int stage) {
        Agenda first = adapter.agenda(exercise);
        if (stage == 1) {
            return first;
        }
        String opening =
                "Let's move on to " + stageName(exercise, stage) + ". Read it, and tell me what has to change.";
        return new Agenda(opening, "What has to change?", first.goAhead(), first.askToSubmit(), first.probes());
    }

    /// Such as `level 2`.
    private String stageName(E exercise, int stage) {
        String noun = type.code()
                .flatMap(editor -> editor.timing(exercise))
                .map(TimedStages::noun)
                .orElse("Stage");
        return noun.toLowerCase(Locale.ROOT) + " " + stage;
    }

    @Override
    public Optional<ReportBlock.Figure> comparison(Submission work, LoadedContent content) {
        return Optional.ofNullable(exercises
                        .of(content)
                        .get(ExerciseStage.whole(work.exercise()).slug()))
                .flatMap(exercise -> ExerciseStage.number(
                                work.exercise(), adapter.statements(exercise).size())
                        .flatMap(stage -> adapter.comparison(exercise, stage, work)));
    }

    @Override
    public WorkCheck.Fails describe(Submission work, Judgement failed, LoadedContent content) {
        E exercise = Objects.requireNonNull(
                exercises.of(content).get(ExerciseStage.whole(work.exercise()).slug()));
        WorkCheck.Fails general = InterviewScript.super.describe(work, failed, content);
        return ExerciseStage.number(
                        work.exercise(), adapter.statements(exercise).size())
                .flatMap(stage -> adapter.challenge(exercise, stage, failed))
                .map(question -> new WorkCheck.Fails(question, general.finding() + " You could ask: " + question, true))
                .orElse(general);
    }
}
