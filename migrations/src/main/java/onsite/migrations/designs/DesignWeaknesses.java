package onsite.migrations.designs;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.coach.session.ScoreRow;
import onsite.coach.session.SessionScore;
import onsite.exercise.Slug;
import onsite.migrations.Exercises;
import onsite.migrations.advice.Timeline;
import onsite.migrations.advice.Weakness;
import onsite.migrations.advice.Weakness.Scene;
import onsite.migrations.advice.Weakness.Weight;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.HiddenRequirement;
import onsite.systemdesign.ScaleParameters;
import onsite.systemdesign.ScaleRandomizer;
import onsite.systemdesign.estimates.Estimate;

/// Finds what to work on in a design interview that ended in format 229 or later.
///
/// Those versions graded the interview again for this, but only stored the rows of its score and its weakest moment. So
/// the title and the advice for any other row follow from that row's words.
public record DesignWeaknesses(DesignRecord session, SessionScore score, Optional<DesignInterview> interview) {
    private static final String DIVIDE =
            "Divide the requests per second by what one machine can do. That's how many machines you need.";
    private static final String ROUTE =
            "Follow each kind of request through your drawing during the fault. Which ones reach the broken part, and where does their load go instead?";
    private static final String SKIPPED =
            "Say what you expect before each run, even if it's rough. A wrong guess with a reason is worth more than none.";

    /// After this share of the time, there should be something on the board.
    private static final double DRAWING_BY = 0.45;

    private record Flaw(String title, String what, String advice) {}

    /// @param allowed the time on the interview's clock
    public static List<Weakness> of(DesignRecord session, SessionScore score, Exercises exercises, Duration allowed) {
        var slug = new Slug(session.begin().path("design").asText());
        return new DesignWeaknesses(session, score, exercises.design(slug)).all(allowed);
    }

    private List<Weakness> all(Duration allowed) {
        List<Weakness> all = new ArrayList<>();
        if (!works()) {
            weakest().map(this::stop).ifPresent(all::add);
        }
        slowStart(allowed).ifPresent(all::add);
        interview.flatMap(this::unasked).ifPresent(all::add);
        score.rows().stream()
                .filter(row -> !row.name().equals("Questions")
                        && (lost(row) > 0 || row.name().equals("Hints")))
                .sorted(Comparator.comparing((ScoreRow row) -> !isWeakest(row)).thenComparingInt(row -> -lost(row)))
                .forEach(row -> all.add(lostPoints(row)));
        overtime(allowed).ifPresent(all::add);
        return all;
    }

    private boolean works() {
        return score.rows().stream().anyMatch(row -> row.name().equals("Faults"));
    }

    /// The row for hints only has its cost in its value, such as `−2`.
    private static int lost(ScoreRow row) {
        return row.value().matches("−\\d+") ? Integer.parseInt(row.value().substring(1)) : row.most() - row.points();
    }

    private Optional<Flaw> weakest() {
        String title = score.headline().getLast().replaceFirst("\\.$", "");
        return score.weakest().map(moment -> new Flaw(title, moment.measured(), moment.advice()));
    }

    private boolean isWeakest(ScoreRow row) {
        return works()
                && weakest()
                        .filter(flaw -> row.measured().contains(flaw.what())
                                || (row.name().equals("Estimates")
                                        && flaw.title().contains("estimate")))
                        .isPresent();
    }

    private Weakness stop(Flaw flaw) {
        boolean isUnsized = flaw.title().matches("Your design (can't handle|costs) .*");
        String habit = firstDrawing().isEmpty() ? "pace" : isUnsized ? "sizing" : "data-flow";
        return describe(habit, Weight.DECISIVE, flaw, Scene.NONE);
    }

    private static Weakness describe(String habit, Weight weight, Flaw flaw, Scene scene) {
        return new Weakness(habit, weight, flaw.title(), flaw.what(), flaw.advice(), scene);
    }

    private Weakness lostPoints(ScoreRow row) {
        Weight weight = lost(row) >= 2 ? Weight.MAJOR : Weight.MINOR;
        Flaw flaw = weakest().filter(_ -> isWeakest(row)).orElseGet(() -> flaw(row));
        return switch (row.name()) {
            case "Faults" -> fault(row, weight, flaw);
            case "Spare machines" ->
                describe(flaw.advice().equals(DIVIDE) ? "sizing" : "faults", weight, flaw, Scene.NONE);
            case "Estimates" -> estimates(row, weight, flaw);
            case "Predictions" ->
                describe("predictions", weight, flaw, flaw.title().contains("skipped") ? Scene.NONE : deepDive(flaw));
            case "Hints" ->
                describe(
                        "independence",
                        Weight.MAJOR,
                        flaw,
                        session.first("Talk", talk -> talk.at("/reply/help").asInt() > 1)
                                .map(hint -> Scene.at(hint, session.timeline().saidAt(hint.at())))
                                .orElse(Scene.NONE));
            default -> describe("sizing", weight, flaw, Scene.NONE);
        };
    }

    private static Flaw flaw(ScoreRow row) {
        String what = row.measured();
        String first = what.lines().findFirst().orElse("");
        if (what.startsWith("You never said how many machines")) {
            return new Flaw("You didn't size your design", what, DIVIDE);
        }
        return switch (row.name()) {
            case "Faults" -> new Flaw("It didn't survive every fault", what, "");
            case "Spare machines" ->
                new Flaw(
                        "It can't survive losing a machine",
                        what,
                        what.replaceFirst("When (.*) lost a machine.*", "Give $1 one more machine."));
            case "Estimates" ->
                new Flaw(
                        first.contains("far off")
                                ? "An estimate was far off"
                                : first.contains("didn't derive")
                                        ? "You didn't show how you got an estimate"
                                        : "You left out an estimate",
                        first,
                        "");
            case "Predictions" ->
                first.startsWith("You didn't predict")
                        ? new Flaw("You skipped a prediction", first, SKIPPED)
                        : new Flaw(
                                "One of your predictions was off",
                                first,
                                first.contains("you didn't answer") ? SKIPPED : ROUTE);
            case "Hints" -> new Flaw("You needed help", what, "Try it again with new numbers, and without hints.");
            case "Cost" ->
                what.contains("No request uses")
                        ? new Flaw(
                                "You drew a part that does nothing",
                                what,
                                "Connect each part to what it needs, or remove it.")
                        : new Flaw("It costs more than it has to", what, DIVIDE);
            default -> new Flaw("It fell behind at the busiest hour", what, "");
        };
    }

    /// With the calculations that the row has.
    private Weakness estimates(ScoreRow row, Weight weight, Flaw flaw) {
        List<String> lines = row.measured().lines().toList();
        var better = new StringBuilder("Before you draw, work it out aloud from the interviewer's numbers.");
        for (int i = 0; i + 1 < lines.size(); i += 2) {
            better.append('\n')
                    .append(lines.get(i).split(": ", 2)[0])
                    .append(": ")
                    .append(lines.get(i + 1));
        }
        return new Weakness("estimates", weight, flaw.title(), flaw.what(), better.toString(), estimate(flaw));
    }

    /// The message with the estimate that a flaw is about.
    private Scene estimate(Flaw flaw) {
        List<String> ids = interview.stream()
                .flatMap(it -> it.estimates().stream())
                .filter(each -> flaw.what().startsWith(each.label() + ":"))
                .map(Estimate::id)
                .toList();
        return Scene.of(session.all("Observe")
                .map(event -> event.body().path("observation"))
                .filter(noted -> ids.contains(noted.path("id").asText()))
                .reduce((_, later) -> later)
                .map(noted -> noted.at("/evidence/quote").asText())
                .flatMap(quote -> session.timeline().of(Timeline.Kind.CANDIDATE).stream()
                        .filter(entry -> !quote.isEmpty() && entry.text().contains(quote))
                        .findFirst()));
    }

    /// The question about the fault that a flaw names, and the first message after it that isn't a question itself.
    private Scene deepDive(Flaw flaw) {
        Timeline timeline = session.timeline();
        Optional<Timeline.Entry> question = interview.stream()
                .flatMap(it -> it.deepDives().stream())
                .filter(dive -> !dive.isGrowth() && flaw.what().contains(dive.happened()))
                .map(dive -> dive.ask().split("(?<=[.?])\\s", 2)[0])
                .flatMap(opening -> timeline.of(Timeline.Kind.INTERVIEWER).stream()
                        .filter(line -> line.text().contains(opening)))
                .findFirst();
        return question.map(line -> {
                    Stream<Timeline.Entry> answer = timeline.of(Timeline.Kind.CANDIDATE).stream()
                            .filter(entry -> entry.at().isAfter(line.at())
                                    && !entry.text().endsWith("?"))
                            .limit(1);
                    return Scene.at(
                            line.moment(),
                            Stream.concat(Stream.of(line), answer).toList());
                })
                .orElse(Scene.NONE);
    }

    /// The row has a line for each fault. The weakest moment is about one of them.
    private Weakness fault(ScoreRow row, Weight weight, Flaw flaw) {
        int line = row.measured().lines().toList().indexOf(flaw.what());
        Optional<DeepDiveQuestion> dive = interview
                .map(DesignInterview::faults)
                .filter(all -> line >= 0 && line < all.size())
                .map(all -> all.get(line));
        Optional<JsonNode> outcome = dive.flatMap(it -> session.all("Measure")
                .reduce((_, later) -> later)
                .flatMap(measure -> measure.body().path("outcomes").optional(it.id())));
        if (outcome.isEmpty() || flaw.advice().isEmpty()) {
            return describe("faults", weight, flaw, deepDive(flaw));
        }
        List<String> full = outcome.get()
                .path("busy")
                .propertyStream()
                .filter(part -> part.getValue().asDouble() >= 0.97)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        String what = "Onsite ran your final design again. " + flaw.what()
                + (full.isEmpty() ? "" : " These parts were at their limit: " + FaultWording.list(full) + ".");
        String better = (dive.get().strong().equals(flaw.advice()) ? "Compare your design with the usual answer: " : "")
                + flaw.advice();
        return new Weakness("faults", weight, flaw.title(), what, better, deepDive(flaw));
    }

    /// One requirement may go unasked, because the interviewer may have misunderstood the question.
    private Optional<Weakness> unasked(DesignInterview question) {
        Set<String> asked = session.all("Talk")
                .flatMap(talk -> talk.body().at("/reply/facts").valueStream())
                .map(JsonNode::asText)
                .collect(Collectors.toSet());
        Map<String, List<HiddenRequirement>> all = question.facts(session.level()).stream()
                .filter(fact -> fact.requirement().isPresent())
                .collect(Collectors.groupingBy(
                        fact -> fact.requirement().orElseThrow(), LinkedHashMap::new, Collectors.toList()));
        List<HiddenRequirement> unasked = all.values().stream()
                .filter(facts -> facts.stream().noneMatch(fact -> asked.contains(fact.id())))
                .map(List::getFirst)
                .toList();
        if (unasked.size() < 2) {
            return Optional.empty();
        }
        ScaleParameters scale = question.scale(session.level())
                .with(ScaleRandomizer.read(session.begin().path("numbers").asText()));
        String questions = unasked.stream()
                .limit(3)
                .map(fact -> "“" + fact.asks().getFirst() + "” " + scale.fill(fact.answer()))
                .collect(Collectors.joining("\n"));
        return Optional.of(new Weakness(
                "clarifying",
                2 * unasked.size() > all.size() ? Weight.MAJOR : Weight.MINOR,
                unasked.size() == all.size()
                        ? "You designed without asking for the requirements"
                        : "You didn't ask about " + unasked.size() + " of the " + all.size() + " requirements",
                "The interviewer only gives them to you if you ask.",
                "Before you draw, ask about load, latency, failures and cost. Here's what you would have heard:\n"
                        + questions,
                Scene.NONE));
    }

    private Optional<Timeline.Moment> firstDrawing() {
        return session.first("Draw", _ -> true);
    }

    private Optional<Weakness> slowStart(Duration allowed) {
        return firstDrawing()
                .map(Timeline.Moment::clock)
                .filter(clock -> clock.toSeconds() > DRAWING_BY * allowed.toSeconds())
                .map(clock -> new Weakness(
                        "pace",
                        Weight.MAJOR,
                        "The board was empty for the first " + clock.toMinutes() + " minutes",
                        "That left " + Math.max(0, allowed.minus(clock).toMinutes()) + " of your " + allowed.toMinutes()
                                + " minutes for the design and the deep dives.",
                        "Give the requirements and the estimates about ten minutes together. Then draw the simplest design that works, and come back for details when you need them.",
                        lastMessageBy(allowed.dividedBy(4))));
    }

    private Optional<Weakness> overtime(Duration allowed) {
        return session.first("End", _ -> true)
                .map(Timeline.Moment::clock)
                .filter(used -> used.toMinutes() > allowed.toMinutes() + 5)
                .map(used -> new Weakness(
                        "pace",
                        Weight.MAJOR,
                        "You ran " + used.minus(allowed).toMinutes() + " minutes over",
                        "A real interviewer would have stopped you here.",
                        "Keep each answer to two minutes, and then ask whether the interviewer wants more.",
                        lastMessageBy(allowed)));
    }

    private Scene lastMessageBy(Duration clock) {
        return Scene.of(session.timeline()
                .latestMessages()
                .filter(entry -> entry.moment().clock().compareTo(clock) <= 0)
                .findFirst());
    }
}
