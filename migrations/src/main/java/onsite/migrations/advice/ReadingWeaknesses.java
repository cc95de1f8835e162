package onsite.migrations.advice;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.exercise.interview.Level;
import onsite.exercise.text.HumanFormat;
import onsite.migrations.advice.Rubric.Criterion;
import onsite.migrations.advice.Weakness.Scene;
import onsite.migrations.advice.Weakness.Weight;

/// Turns a reader's findings about one answer into weaknesses.
public final class ReadingWeaknesses {
    /// Interviewers expect to have to ask for these.
    private static final Set<String> USUALLY_ASKED = Set.of("reason", "alternative", "weakness", "mechanism", "org");

    /// A shorter line may be part of any question.
    private static final int QUESTION_MIN = 30;

    private final Assessment read;
    private final Timeline timeline;
    private final boolean named;

    private ReadingWeaknesses(Assessment read, Timeline timeline, boolean named) {
        this.read = read;
        this.timeline = timeline;
        this.named = named;
    }

    /// @param reading with a vote
    public static List<Weakness> of(Reading reading, Timeline timeline) {
        boolean isNo = !reading.vote().orElseThrow().isForHiring();
        return reading.assessments().stream()
                .sorted(Comparator.comparing(Assessment::vote))
                .flatMap(read ->
                        new ReadingWeaknesses(read, timeline, reading.parts().size() > 1).all(isNo).stream())
                .toList();
    }

    /// The advice for what a story or a project would need one level up.
    public static Optional<String> nextLevel(Reading reading) {
        return reading.assessments().stream()
                .filter(_ -> reading.vote().isPresent() && reading.lowerLevel().isEmpty())
                .filter(read -> read.answer().isExperience() && read.vote().isForHiring())
                .flatMap(read -> read.asked()
                        .filter(each -> !each.countsAt(read.level())
                                && !read.finding(each.id()).yes())
                        .map(read::advice))
                .findFirst();
    }

    private List<Weakness> all(boolean isNo) {
        Weight ofGap = isNo && !read.vote().isForHiring() ? Weight.DECISIVE : Weight.MAJOR;
        if (read.answer().isBlank()) {
            Criterion first = read.asked().findFirst().orElseThrow();
            return List.of(new Weakness(
                    habit(read.answer(), first),
                    ofGap,
                    "You gave no answer",
                    read.answer().title(),
                    read.advice(first),
                    wholeAnswer()));
        }
        List<Weakness> all = new ArrayList<>();
        read.flags().forEach(flag -> all.add(flagged(flag)));
        read.needed().forEach(each -> all.add(missing(each, read.lowersLevel(each) ? Weight.MAJOR : ofGap)));
        prompted().ifPresent(all::add);
        read.optional().forEach(each -> all.add(missing(each, Weight.MINOR)));
        return List.copyOf(all);
    }

    private Weakness flagged(Rubric.RedFlag flag) {
        String habit = switch (flag.id()) {
            case "contempt", "blame", "scapegoat" -> "fairness";
            case "falsehood", "misinformation", "contradiction" -> "accuracy";
            case "harm" -> "faults";
            default -> "integrity";
        };
        return new Weakness(
                habit,
                Weight.DECISIVE,
                "A red flag: " + flag.name().toLowerCase(Locale.ROOT),
                about(read.finding(flag.id()).why()),
                flag.says(),
                quoted(flag.id()).orElse(Scene.NONE));
    }

    private Weakness missing(Criterion criterion, Weight weight) {
        String why = read.finding(criterion.id()).why();
        return new Weakness(
                habit(read.answer(), criterion),
                weight,
                about(why.isEmpty() ? "Your answer left this open: “" + criterion.probe() + "”" : why),
                read.advice(criterion),
                quoted(criterion.id()).orElseGet(this::wholeAnswer));
    }

    /// Only a story or a project should be complete the first time.
    private Optional<Weakness> prompted() {
        List<String> first = read.answer().firstTelling();
        List<Criterion> late = read.met().stream()
                .filter(each -> !USUALLY_ASKED.contains(each.id()))
                .filter(each -> read.quoted(each.id()).isPresent()
                        && Quotes.find(read.finding(each.id()).quote(), first).isEmpty())
                .toList();
        if (!read.answer().isExperience() || first.isEmpty() || late.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(lateParts(
                late, read.level(), wholeAnswer(), late.stream().flatMap(each -> read.quoted(each.id()).stream())));
    }

    /// @param late the criteria that only a reply to a later question met; not empty
    static Weakness lateParts(List<Criterion> late, Level level, Scene telling, Stream<Excerpt> excerpts) {
        return new Weakness(
                "first-telling",
                late.stream().anyMatch(each -> each.isNeededAt(level)) ? Weight.MAJOR : Weight.MINOR,
                "The interviewer had to ask for the best parts",
                "This only came out after a question: "
                        + HumanFormat.list(late.stream()
                                .map(each -> each.name().toLowerCase(Locale.ROOT))
                                .toList()) + ".",
                "Move those sentences into your first answer, and make room by cutting the background.",
                new Scene(
                        telling.moment(),
                        excerpts.distinct().limit(Coaching.SHOWN_MAX).toList()));
    }

    private String about(String remark) {
        return named ? (read.answer().title() + ". " + remark).strip() : remark;
    }

    private Optional<Scene> quoted(String question) {
        Optional<Timeline.Moment> moment = timeline.messagesAmong(read.answer().words())
                .filter(entry -> Quotes.find(read.finding(question).quote(), List.of(entry.text()))
                        .isPresent())
                .findFirst()
                .map(Timeline.Entry::moment);
        return read.quoted(question).map(excerpt -> new Scene(moment, List.of(excerpt)));
    }

    /// An answer about a design is collected from all over the interview, so only its question has a moment.
    private Scene wholeAnswer() {
        String type = read.answer().type();
        if (type.equals("design-dive")) {
            return timeline.of(Timeline.Kind.INTERVIEWER).stream()
                    .filter(line -> line.text().length() >= QUESTION_MIN
                            && read.answer().context().contains(line.text()))
                    .findFirst()
                    .map(line -> Scene.ofQuestion(line, timeline))
                    .orElse(Scene.NONE);
        }
        return type.startsWith("design-") || type.equals("independence")
                ? Scene.NONE
                : Scene.of(timeline.messagesAmong(read.answer().words()).findFirst());
    }

    static String habit(Answer answer, Criterion criterion) {
        String type = answer.type();
        return switch (criterion.id()) {
            case "matches", "steps" -> "planning";
            case "cost" -> type.equals("approach") ? "complexity" : type.equals("query") ? "efficiency" : "trade-offs";
            case "alternative", "choice", "reason", "limit", "store", "change" -> "trade-offs";
            case "edges", "test" -> "testing";
            default -> answer.isExperience() ? habitOfExperience(criterion.id()) : habitOfType(type, criterion.id());
        };
    }

    private static String habitOfType(String type, String criterion) {
        return switch (type) {
            case "answer" ->
                criterion.equals("direct") ? "answering" : criterion.equals("sound") ? "accuracy" : "specifics";
            case "design-api" -> "api";
            case "design-data" -> "data-model";
            case "design-dive" ->
                criterion.equals("number") ? "estimates" : criterion.equals("check") ? "operations" : "faults";
            case "design-invariant" -> "faults";
            case "design-claim", "design-bonus" -> "data-flow";
            case "postmortem", "diagnosis" -> "diagnosis";
            case "status-update" -> "operations";
            case "program", "object-model" -> "structure";
            case "verification" -> "testing";
            case "review-comment" -> "reviewing";
            case "independence" -> "independence";
            default -> "planning";
        };
    }

    private static String habitOfExperience(String criterion) {
        return switch (criterion) {
            case "own" -> "own-part";
            case "principle" -> "answering";
            case "result", "outcome" -> "result";
            case "lesson", "weakness" -> "reflection";
            case "stakes", "difficulty" -> "stakes";
            case "ownership", "size", "org", "team" -> "scope";
            default -> "specifics";
        };
    }
}
