package onsite.interviewer;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.debrief.Quotes;
import onsite.rubrics.Turn;

/// Tells a model what to take notes on, and checks its notes. A real quote doesn't prove the value beside it, so the
/// value has to be in the candidate's words, too. Otherwise, the note is dropped.
///
/// @param message the candidate's new one
record ModelObservations(Situation now, String message) {
    private static final String APPROACH = "approach";
    private static final String TIME = "time";
    private static final String SPACE = "space";
    private static final String DRY_RUN = "dry-run";
    private static final Pattern ARROW = Pattern.compile("\\s*(?:->|→|=>)\\s*");
    private static final int SHARED_WORDS_MIN = 2;

    /// A summary may paraphrase, but one in this many of its words has to be the candidate's.
    private static final int WORDS_PER_SHARED_WORD = 3;

    /// A quote with what surrounds it.
    private record Said(String sentence, String message, boolean isNew) {}

    static SequencedMap<String, String> listenFor(Brief brief) {
        var wanted = new LinkedHashMap<String, String>();
        wanted.put(APPROACH, "How they'd solve it, or what causes the bug. Value - one short sentence in their words.");
        if (brief.complexity().isPresent()) {
            wanted.put(TIME, "The time complexity of their solution. Value - as they said it, such as O(n).");
            wanted.put(SPACE, "The space complexity of their solution. Value - as they said it.");
            wanted.put(
                    DRY_RUN,
                    "A test that they went through by hand. Value - its input as the examples write it, or \"example"
                            + " 1\", then \"->\", and the result that they arrived at.");
        }
        return wanted;
    }

    List<Observation> of(Turn turn) {
        return turn.heard().stream()
                .flatMap(note -> find(note.quote())
                        .map(said -> aboutOneCase(said, note, turn))
                        .flatMap(said -> check(note, said, Evidence.of(turn, note)))
                        .stream())
                .toList();
    }

    /// A message may go through several cases. The words about one end where the next one's begin.
    private static Said aboutOneCase(Said said, Turn.Heard note, Turn turn) {
        int own = said.message().indexOf(note.quote());
        if (!note.about().equals(DRY_RUN) || own < 0) {
            return said;
        }
        List<Integer> starts = turn.heard().stream()
                .filter(each -> each.about().equals(DRY_RUN))
                .map(each -> said.message().indexOf(each.quote()))
                .filter(at -> at >= 0)
                .toList();
        int start = Collections.min(starts) == own ? 0 : own;
        int end = starts.stream()
                .filter(at -> at > own)
                .min(Comparator.naturalOrder())
                .orElse(said.message().length());
        return new Said(said.sentence(), said.message().substring(start, end), said.isNew());
    }

    private Optional<Said> find(String quote) {
        List<String> earlier = now.transcript().lines().reversed().stream()
                .filter(Line::byCandidate)
                .map(Line::words)
                .toList();
        return Stream.concat(Stream.of(message), earlier.stream())
                .flatMap(text -> Quotes.find(quote, List.of(text))
                        .map(it -> new Said(it.before() + it.quote() + it.after(), text, text.equals(message)))
                        .stream())
                .findFirst();
    }

    /// Earlier words only fill a gap, so that they can't undo a correction.
    private Optional<Observation> check(Turn.Heard note, Said said, Evidence evidence) {
        Situation.Progress known = now.progress();
        return switch (note.about()) {
            case APPROACH ->
                said.isNew() || !known.observed().hasPlanThatCounts() ? plan(note, said, evidence) : Optional.empty();
            case TIME ->
                said.isNew() || known.stated().time().isEmpty() ? complexity(note, said, evidence) : Optional.empty();
            case SPACE ->
                said.isNew() || known.stated().space().isEmpty() ? complexity(note, said, evidence) : Optional.empty();
            case DRY_RUN ->
                said.isNew() || !known.observed().hasDryRun() ? dryRun(note, said, evidence) : Optional.empty();
            default -> Optional.empty();
        };
    }

    private static Optional<Observation> plan(Turn.Heard note, Said said, Evidence evidence) {
        Set<String> summary = Wordings.stems(note.value());
        long shared = summary.stream()
                .filter(Wordings.stems(said.message())::contains)
                .count();
        if (shared < SHARED_WORDS_MIN || shared * WORDS_PER_SHARED_WORD < summary.size()) {
            return Optional.empty();
        }
        CandidateMessage wording = CandidateMessage.of(said.message());
        boolean mayExplain = wording.explains() || !wording.isTerse();
        return Optional.of(new Observation.Plan(mayExplain ? evidence : Evidence.proposed(evidence.quote()), true));
    }

    private Optional<Observation> complexity(Turn.Heard note, Said said, Evidence evidence) {
        // A follow-up is another problem, with another complexity.
        if (now.transcript().has(Move.FOLLOW_UP) || now.brief().complexity().isEmpty()) {
            return Optional.empty();
        }
        ComplexityGoal goal = now.brief().complexity().get();
        boolean isTime = note.about().equals(TIME);
        GrowthExpression value = GrowthExpression.parse(
                ComplexityClaim.bounds(note.value()).stream().findFirst().orElse(note.value()));
        return ComplexityClaim.bounds(said.sentence()).stream()
                .filter(bound -> GrowthExpression.parse(bound).equals(value))
                .findFirst()
                .map(bound -> Costs.of(
                        isTime ? new ComplexityClaim(bound, "", "") : new ComplexityClaim("", bound, ""), goal))
                .filter(costs -> !costs.equals(Costs.NONE))
                .map(costs -> new Observation.Complexity(
                        costs, isDisputed(value, isTime, said) ? Evidence.proposed(evidence.quote()) : evidence));
    }

    /// Whether the sentence gives another bound for the same thing, or only gives this one as the space.
    private static boolean isDisputed(GrowthExpression value, boolean isTime, Said said) {
        ComplexityClaim read = ComplexityClaim.in(said.sentence());
        String same = isTime ? read.time() : read.space();
        return same.isEmpty()
                ? isTime && !read.space().isEmpty() && read.perOperation().isEmpty()
                : !GrowthExpression.parse(same).equals(value);
    }

    private static Optional<Observation> dryRun(Turn.Heard note, Said said, Evidence evidence) {
        String[] parts = ARROW.split(note.value(), 2);
        if (parts.length < 2 || parts[0].isBlank() || parts[1].isBlank()) {
            return Optional.empty();
        }
        Optional<String> example = DryRunReader.example(parts[0]);
        if (example.isPresent()) {
            return Optional.of(new Observation.DryRun(example.get(), parts[1], evidence));
        }
        if (!DryRunReader.saysResult(parts[1], parts[0], said.message())) {
            return Optional.empty();
        }
        // People describe an input as often as they spell it: "a single space".
        boolean spelled = DryRunReader.saysInput(parts[0], said.message());
        return Optional.of(
                new Observation.DryRun(parts[0], parts[1], spelled ? evidence : Evidence.proposed(evidence.quote())));
    }
}
