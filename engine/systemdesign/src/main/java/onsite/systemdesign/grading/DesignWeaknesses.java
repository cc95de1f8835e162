package onsite.systemdesign.grading;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.rubrics.advice.Habit;
import onsite.rubrics.advice.Timeline;
import onsite.rubrics.advice.Weakness;
import onsite.rubrics.advice.Weakness.Scene;
import onsite.rubrics.advice.Weakness.Weight;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.HiddenRequirement;
import onsite.systemdesign.estimates.EstimateGrader;
import onsite.systemdesign.estimates.RequiredEstimates;
import onsite.systemdesign.faults.CandidateDesign;
import onsite.systemdesign.faults.FaultFactory;
import onsite.systemdesign.faults.SimulationOutcome;
import onsite.systemdesign.grading.DesignScorecard.Flaw;
import onsite.systemdesign.session.DesignDiscussion;
import onsite.systemdesign.session.DesignSession;
import onsite.systemdesign.session.DesignTimeline;
import onsite.systemdesign.session.FaultWording;

/// Finds what a finished interview's measurements and clock say to work on.
public final class DesignWeaknesses {

    /// After this share of the time, there should be something on the board.
    private static final double DRAWING_BY = 0.45;

    private static final int QUESTIONS_SHOWN = 3;

    /// The share of the time from which a part counts as overloaded.
    private static final double FULL = 0.97;

    private final DesignSession session;
    private final DesignTimeline moments;
    private final Timeline timeline;
    private final DesignScorecard marks;

    /// @param item its index in its mock round
    public DesignWeaknesses(DesignSession session, int item) {
        this.session = session;
        moments = session.timeline(item);
        timeline = moments.all();
        marks = DesignScorecard.of(session);
    }

    /// @param allowed the time on the interview's clock
    public List<Weakness> all(Duration allowed) {
        List<Weakness> all = new ArrayList<>();
        if (!marks.works()) {
            marks.weakest().ifPresent(flaw -> all.add(stop(flaw)));
        }
        slowStart(allowed).ifPresent(all::add);
        unasked().ifPresent(all::add);
        marks.rows().stream()
                .filter(row -> row.topic() != DesignScorecard.Topic.QUESTIONS)
                .sorted(Comparator.comparing(
                                (DesignScorecard.Row row) -> !row.flaw().equals(marks.weakest()))
                        .thenComparingInt(row -> row.points() - row.most()))
                .forEach(row -> row.flaw().ifPresent(flaw -> all.add(lostPoints(row, flaw))));
        overtime(allowed).ifPresent(all::add);
        return all;
    }

    private Weakness stop(Flaw flaw) {
        Habit habit = habitOfStop();
        return habit == Habit.ESTIMATES
                ? estimate(Weight.DECISIVE, flaw)
                : describe(habit, Weight.DECISIVE, flaw, drawing());
    }

    private Habit habitOfStop() {
        if (!session.design().hasDrawn()) {
            return Habit.PACE;
        }
        Optional<CandidateDesign> drawing =
                session.design().drawn((_, _) -> {}).filter(it -> it.broken().isEmpty());
        Optional<SimulationOutcome> peak = session.measuredPeak();
        if (drawing.isEmpty() || peak.isEmpty()) {
            return Habit.DATA_FLOW;
        }
        if (peak.get().overloaded() || drawing.get().cost() > 2 * session.budget()) {
            return Habit.SIZING;
        }
        return Habit.DATA_FLOW;
    }

    private Weakness lostPoints(DesignScorecard.Row row, Flaw flaw) {
        Weight weight = row.most() - row.points() >= 2 ? Weight.MAJOR : Weight.MINOR;
        return switch (row.topic()) {
            case FAULTS -> fault(weight, flaw);
            case MACHINES ->
                describe(session.review().unsized().isPresent() ? Habit.SIZING : Habit.FAULTS, weight, flaw, drawing());
            case PEAK, COST -> describe(Habit.SIZING, weight, flaw, drawing());
            case ESTIMATES -> estimate(weight, flaw);
            case QUESTIONS -> describe(Habit.CLARIFYING, weight, flaw, beforeDrawing());
            case PREDICTIONS -> describe(Habit.PREDICTIONS, weight, flaw, prediction(flaw));
            case HINTS ->
                describe(
                        Habit.INDEPENDENCE,
                        Weight.MAJOR,
                        flaw,
                        Scene.at(moments.moment(flaw.at()), timeline.saidAt(flaw.at())));
        };
    }

    /// The prepared answer is about the usual cause, so the parts that were full come first.
    private Weakness fault(Weight weight, Flaw flaw) {
        Optional<SimulationOutcome> outcome =
                flaw.dive().map(dive -> session.measured().get(dive.id()));
        List<String> full = outcome.stream()
                .flatMap(it -> it.busy().entrySet().stream())
                .filter(part -> part.getValue() >= FULL)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        String what = outcome.isEmpty() || flaw.advice().isEmpty()
                ? flaw.measured()
                : "Onsite ran your final design again. " + flaw.measured()
                        + (full.isEmpty() ? "" : " These parts were at their limit: " + FaultWording.list(full) + ".");
        boolean isPrepared =
                flaw.dive().filter(dive -> dive.strong().equals(flaw.advice())).isPresent();
        String better = isPrepared ? "Compare your design with the usual answer: " + flaw.advice() : flaw.advice();
        Scene scene = flaw.dive().flatMap(this::deepDive).orElseGet(this::drawing);
        return new Weakness(Habit.FAULTS, weight, title(flaw), what, better, scene)
                .withLesson(flaw.dive().map(DesignWeaknesses::lessonFor).orElse(""));
    }

    private static String lessonFor(DeepDiveQuestion fault) {
        if (fault.predicts(DeepDiveQuestion.Measure.TWICE)) {
            return "idempotency";
        }
        if (fault.event().filter(FaultFactory::killsCaches).isPresent()) {
            return "caching";
        }
        if (fault.stalls()) {
            return "timeouts";
        }
        return fault.event().flatMap(DeepDiveQuestion.Event::add).isPresent() ? "queues" : "";
    }

    private static Weakness describe(Habit habit, Weight weight, Flaw flaw, Scene scene) {
        return new Weakness(habit, weight, title(flaw), flaw.measured(), flaw.advice(), scene);
    }

    private static String title(Flaw flaw) {
        return flaw.headline().replaceFirst("\\.$", "");
    }

    /// One requirement may go unasked, because the interviewer may have misunderstood the question.
    private Optional<Weakness> unasked() {
        Map<String, List<HiddenRequirement>> byRequirement = session.interview().facts(session.level()).stream()
                .filter(fact -> fact.requirement().isPresent())
                .collect(Collectors.groupingBy(
                        fact -> fact.requirement().orElseThrow(), LinkedHashMap::new, Collectors.toList()));
        List<HiddenRequirement> unasked = byRequirement.values().stream()
                .filter(facts -> facts.stream().noneMatch(session::hasAsked))
                .map(List::getFirst)
                .toList();
        if (unasked.size() < 2) {
            return Optional.empty();
        }
        String questions = unasked.stream()
                .limit(QUESTIONS_SHOWN)
                .map(fact ->
                        "“" + fact.asks().getFirst() + "” " + session.scale().fill(fact.answer()))
                .collect(Collectors.joining("\n"));
        return Optional.of(new Weakness(
                Habit.CLARIFYING,
                2 * unasked.size() > byRequirement.size() ? Weight.MAJOR : Weight.MINOR,
                unasked.size() == byRequirement.size()
                        ? "You designed without asking for the requirements"
                        : "You didn't ask about " + unasked.size() + " of the " + byRequirement.size()
                                + " requirements",
                "The interviewer only gives them to you if you ask.",
                "Before you draw, ask about load, latency, failures and cost. Here's what you would have heard:\n"
                        + questions,
                beforeDrawing()));
    }

    private Optional<Weakness> slowStart(Duration allowed) {
        return moments.firstDrawing()
                .filter(first -> first.clock().toSeconds() > DRAWING_BY * allowed.toSeconds())
                .map(first -> new Weakness(
                        Habit.PACE,
                        Weight.MAJOR,
                        "The board was empty for the first " + first.clock().toMinutes() + " minutes",
                        "That left %d of your %d minutes for the design and the deep dives."
                                .formatted(
                                        Math.max(0, allowed.minus(first.clock()).toMinutes()), allowed.toMinutes()),
                        "Give the requirements and the estimates about ten minutes together. Then draw the simplest design that works, and come back for details when you need them.",
                        lastMessage(entry -> entry.moment().clock().compareTo(allowed.dividedBy(4)) <= 0)));
    }

    private Optional<Weakness> overtime(Duration allowed) {
        Duration used = session.used(session.latest());
        if (used.toMinutes() <= allowed.toMinutes() + 5) {
            return Optional.empty();
        }
        return Optional.of(new Weakness(
                Habit.PACE,
                Weight.MAJOR,
                "You ran " + used.minus(allowed).toMinutes() + " minutes over",
                "A real interviewer would have stopped you here.",
                "Keep each answer to two minutes, and then ask whether the interviewer wants more.",
                lastMessage(entry -> entry.moment().clock().compareTo(allowed) <= 0)));
    }

    private Scene lastMessage(Predicate<Timeline.Entry> which) {
        return timeline.of(Timeline.Kind.CANDIDATE).reversed().stream()
                .filter(which)
                .findFirst()
                .map(Scene::of)
                .orElse(Scene.NONE);
    }

    private Scene beforeDrawing() {
        return moments.firstDrawing().map(first -> Scene.at(first, List.of())).orElse(Scene.NONE);
    }

    /// With the calculations that the candidate got wrong or left out.
    private Weakness estimate(Weight weight, Flaw flaw) {
        RequiredEstimates work = session.sheet().groundwork();
        List<EstimateGrader.Grade> wrong =
                work.counted().stream().filter(grade -> !work.earns(grade)).toList();
        Scene scene = wrong.stream()
                .findFirst()
                .flatMap(grade ->
                        session.observations().estimate(grade.estimate().id()))
                .flatMap(estimate -> timeline.messageWith(estimate.evidence().quote()))
                .map(Scene::of)
                .orElseGet(this::beforeDrawing);
        String math = wrong.stream()
                .map(grade -> grade.estimate().label() + ": " + grade.calculation())
                .collect(Collectors.joining(
                        "\n", "Before you draw, work it out aloud from the interviewer's numbers.\n", ""));
        return new Weakness(Habit.ESTIMATES, weight, title(flaw), flaw.measured(), math.strip(), scene);
    }

    /// The moment at which the candidate first called the design done.
    private Scene drawing() {
        return moments.firstReview()
                .or(moments::firstDrawing)
                .map(done -> Scene.at(done, List.of()))
                .orElse(Scene.NONE);
    }

    private Optional<Scene> deepDive(DeepDiveQuestion dive) {
        return session.discussion().dives().stream()
                .filter(asked -> asked.wording().id().equals(dive.id()))
                .findFirst()
                .flatMap(this::scene);
    }

    /// The question, and the first message about it that isn't a question itself.
    private Optional<Scene> scene(DesignDiscussion.AskedDive asked) {
        if (asked.line() >= session.lines().size()) {
            return Optional.empty();
        }
        Timeline.Entry question = moments.line(asked.line());
        Stream<Timeline.Entry> answer = session.discussion().messages().stream()
                .filter(message -> message.dive().equals(asked.wording().id()) && !message.asks())
                .map(message -> moments.line(message.line()))
                .limit(1);
        return Optional.of(Scene.at(
                question.moment().justAfter(),
                Stream.concat(Stream.of(question), answer).toList()));
    }

    private Scene prediction(Flaw flaw) {
        return session.askedDives().stream()
                .filter(dive -> session.runs()
                        .first(dive)
                        .filter(run -> run.at().equals(flaw.at()))
                        .isPresent())
                .findFirst()
                .flatMap(this::deepDive)
                .orElse(Scene.NONE);
    }
}
