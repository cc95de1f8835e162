package onsite.app.mock;

import java.math.BigDecimal;
import java.math.MathContext;
import java.text.NumberFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.desk.House;
import onsite.app.practice.Exercises;
import onsite.app.practice.LazyContent;
import onsite.app.web.Refusal;
import onsite.design.DesignInterview;
import onsite.design.DesignInterviews;
import onsite.design.Estimate;
import onsite.design.Scale;
import onsite.exercise.ExerciseId;
import onsite.exercise.Interview;
import onsite.exercise.Interview.Question;
import onsite.exercise.Problem;
import onsite.exercise.interview.Level;
import onsite.listening.questions.TypedQuestion;

/// Builds the interviewer's brief, which a friend needs to ask a coding problem or a system design question.
final class Briefs {
    /// The reference designs are sized for this level.
    private static final Level LEVEL = Level.SENIOR;

    private final House house;
    private final LazyContent<DesignInterviews> designs =
            new LazyContent<>(content -> DesignInterviews.read(content.root()));

    /// @param asks the question that the candidate reads, as Markdown
    /// @param secrets for the interviewer only; its signals describe a strong answer
    /// @param reference the diagram of a good design; empty for a coding problem
    record Brief(String name, String asks, Optional<Problem> problem, Interview secrets, String reference) {}

    Briefs(House house) {
        this.house = house;
    }

    Brief of(SharedRound shared) {
        return find(shared.item().plan().exercise())
                .orElseThrow(() -> new Refusal(410, "No such exercise", "This exercise is no longer in Onsite."));
    }

    Optional<Brief> find(ExerciseId id) {
        return id.is(ExerciseId.PROBLEM)
                ? house.catalog().problem(id.slug()).map(Briefs::of)
                : Optional.of(id)
                        .filter(_ -> id.is(Exercises.SYSTEM_DESIGN))
                        .map(_ -> designs.of(house.content()).interviews().get(id.slug()))
                        .map(Briefs::of);
    }

    private static Brief of(Problem problem) {
        Interview interview = problem.interview();
        List<Question> answers = new ArrayList<>(interview.clarifications());
        Optional.ofNullable(Clarifications.of(problem).get(TypedQuestion.CONSTRAINTS))
                .ifPresent(answers::addFirst);
        return new Brief(
                problem.name(),
                Clarifications.statement(problem),
                Optional.of(problem),
                new Interview(
                        answers,
                        interview.hints(),
                        interview.followUps(),
                        Stream.concat(RoundParts.strong(problem).stream(), interview.signals().stream())
                                .toList()),
                "");
    }

    static Brief of(DesignInterview design) {
        Scale scale = design.scale(LEVEL);
        List<String> strong = new ArrayList<>();
        design.estimates().stream()
                .filter(each -> design.counts(each) && each.expected().containsKey(LEVEL))
                .forEach(estimate -> strong.add(estimate.label() + ": " + expected(estimate) + "."));
        List.of(design.api(), design.data(), design.tradeOffs()).forEach(strong::addAll);
        return new Brief(
                design.title(),
                design.problem(),
                Optional.empty(),
                new Interview(
                        design.facts(LEVEL).stream()
                                .map(fact -> question(scale, fact.asks().getFirst(), fact.answer()))
                                .toList(),
                        List.of(),
                        design.deepDives(LEVEL).stream()
                                .filter(dive -> dive.after().isEmpty())
                                .map(dive -> question(scale, dive.ask(), dive.strong()))
                                .toList(),
                        strong.stream().map(scale::fill).toList()),
                design.reference().text());
    }

    /// Rounded to two significant digits, such as `about 7,000/s` or `about 2.7 TB`.
    private static String expected(Estimate estimate) {
        BigDecimal value =
                BigDecimal.valueOf(estimate.expected().getOrDefault(LEVEL, 0.0)).round(new MathContext(2));
        NumberFormat format = NumberFormat.getInstance(Locale.US);
        format.setMaximumFractionDigits(6);
        String unit = estimate.unit();
        return "about " + format.format(value) + (unit.startsWith("/") ? "" : " ") + unit;
    }

    private static Question question(Scale scale, String question, String answer) {
        return new Question(scale.fill(question), scale.fill(answer), List.of());
    }
}
