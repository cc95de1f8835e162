package onsite.app.exercises.incident;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.answers.DebriefParts;
import onsite.app.platform.answers.FeedbackLink;
import onsite.app.platform.html.Html;
import onsite.app.platform.html.Markdown;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.Recommendation;
import onsite.exercise.text.HumanFormat;
import onsite.incident.drill.Drill;
import onsite.incident.drill.UserJourney;
import onsite.incident.shift.DebriefPhrases;
import onsite.incident.shift.DrillRating;
import onsite.incident.shift.EvaluatedAction;
import onsite.incident.shift.IncidentTimeline;
import onsite.incident.shift.OnCallShift;
import onsite.incident.shift.PostmortemFactCheck;
import onsite.incident.shift.ShiftEvaluation;
import onsite.incident.shift.ShiftEvent;

/// A finished shift, for `debrief.jte`, `round-debrief.jte` and the API.
///
/// @param words the reading of the postmortem and the status updates; empty if there are none
public record ShiftDebrief(
        ShiftEvaluation evaluation, String address, Optional<Recommendation> next, Optional<FeedbackLink> words) {

    private static final int LABELS_MAX = 4;

    /// A section of the candidate's postmortem.
    ///
    /// @param doubts the fact check's findings
    public record Part(String field, String label, String asks, String text, List<PostmortemFactCheck.Doubt> doubts) {}

    /// @param round present if the shift was a whole mock round
    /// @param onward the URL at which its mock round or loop continues
    public record Page(ShiftDebrief debrief, Optional<DebriefParts> round, Optional<String> onward) {}

    /// A key metric, shown beside the timeline.
    public record Figure(String value, String label) {}

    public OnCallShift shift() {
        return evaluation.shift();
    }

    public Drill drill() {
        return shift().drill();
    }

    public String start() {
        return ExerciseRegistry.address(DrillType.id(drill()));
    }

    /// Why a shift ended; empty if the candidate ended it.
    static String ending(OnCallShift shift) {
        return switch (shift.ending().orElse(ShiftEvent.Ending.INTERRUPTED)) {
            case HELD -> "Nothing went wrong in the last minute.";
            case STOPPED -> "";
            case LEFT ->
                "Onsite shut down the shop because it was unattended or had run for an hour. Everything you did is saved.";
            case INTERRUPTED -> "Onsite stopped during your shift, and so did the shop. Everything you did is saved.";
            case BUSY, BROKEN ->
                shift.last(ShiftEvent.End.class).flatMap(ShiftEvent.End::text).orElse("")
                        + " Everything you did is saved.";
        };
    }

    /// The rating and its reason.
    public String rating() {
        DrillRating rating = evaluation.rating();
        String plan = switch (rating.level()) {
            case AGAIN -> "as not solved";
            case HARD -> "as partly solved";
            case GOOD -> "as solved";
            case EASY -> "as solved with ease";
        };
        return evaluation.counts()
                ? rating.reason() + " Your plan counts it " + plan + "."
                : (ending(shift()) + " This attempt doesn't count.").strip();
    }

    public TimeSeriesChart chart() {
        List<TimeSeriesChart.Moment> moments = new ArrayList<>();
        shift().paged().ifPresent(at -> moments.add(new TimeSeriesChart.Moment(at, "Page", false)));
        evaluation.knew().ifPresent(at -> moments.add(new TimeSeriesChart.Moment(at, "You knew", false)));
        for (EvaluatedAction action : evaluation.actions()) {
            boolean fix = action.outcome() == EvaluatedAction.Outcome.FIXED;
            String label = fix || evaluation.actions().size() <= LABELS_MAX
                    ? HumanFormat.capitalize(
                            DebriefPhrases.brief(action.completed().action()))
                    : "";
            moments.add(new TimeSeriesChart.Moment(action.began(), label, !fix));
        }
        moments.sort(Comparator.comparingInt(TimeSeriesChart.Moment::second));
        return IncidentCharts.customers(shift(), evaluation.knew()).marked(shift().now(), moments);
    }

    public List<IncidentTimeline.Step> steps() {
        return IncidentTimeline.of(evaluation);
    }

    /// Formats a time relative to the first page, such as `1:30` or `−0:12`.
    public String time(int second) {
        return time(shift(), second);
    }

    private static String time(OnCallShift shift, int second) {
        int since = second - shift.paged().orElse(0);
        return (since < 0 ? "−" : "") + HumanFormat.clock(Duration.ofSeconds(Math.abs(since)));
    }

    public List<Figure> figures() {
        return figures(evaluation);
    }

    static List<Figure> figures(ShiftEvaluation evaluation) {
        OnCallShift shift = evaluation.shift();
        String fine = shift.watched() == UserJourney.CHECK ? "until the checks passed" : "until customers were fine";
        return Stream.of(
                        shift.acknowledged().map(at -> new Figure(time(shift, at), "until you acknowledged")),
                        evaluation.recovered().map(at -> new Figure(time(shift, at), fine)),
                        evaluation
                                .repaired()
                                .filter(at -> at >= shift.paged().orElse(Integer.MAX_VALUE))
                                .map(at -> new Figure(time(shift, at), "until the cause was gone")))
                .flatMap(Optional::stream)
                .toList();
    }

    public List<Part> parts() {
        return parts(evaluation);
    }

    /// The name of the postmortem's draft.
    public String draft() {
        return "postmortem." + address.substring(address.lastIndexOf('/') + 1);
    }

    public String postmortemVersion() {
        return version(shift().last(ShiftEvent.Postmortem.class));
    }

    /// Tells a form that was opened before another tab saved.
    static String version(Optional<ShiftEvent.Postmortem> written) {
        return written.map(it -> List.of(it.cause(), it.response(), it.changes()))
                .map(sections -> Integer.toHexString(sections.hashCode()))
                .orElse("");
    }

    static List<Part> parts(ShiftEvaluation evaluation) {
        var check = new PostmortemFactCheck(evaluation);
        Optional<ShiftEvent.Postmortem> written = evaluation.shift().last(ShiftEvent.Postmortem.class);
        String cause = written.flatMap(ShiftEvent.Postmortem::cause).orElse("");
        String response = written.flatMap(ShiftEvent.Postmortem::response).orElse("");
        String changes = written.flatMap(ShiftEvent.Postmortem::changes).orElse("");
        return List.of(
                part(check, "cause", "Cause", "What went wrong, and why? Blame the system, not a person.", cause),
                part(check, "response", "Response", "What did you do, and what would you do differently?", response),
                part(
                        check,
                        "changes",
                        "Changes",
                        "What would prevent it, detect it sooner, and limit the damage?",
                        changes));
    }

    private static Part part(PostmortemFactCheck check, String field, String label, String asks, String text) {
        return new Part(field, label, asks, text, check.doubts(text));
    }

    /// The author's suggestions for the postmortem.
    public List<Html> ours() {
        Drill.Postmortem ours = drill().postmortem();
        return Stream.of("**Prevent:** " + ours.prevent(), "**Detect:** " + ours.notice(), "**Limit:** " + ours.limit())
                .map(text -> Markdown.render(text))
                .toList();
    }

    public String markdown() {
        var text = new StringBuilder(
                "# " + drill().name() + "\n\n## Impact\n\n" + evaluation.impact() + "\n\n## Timeline\n\n");
        steps().forEach(step -> text.append("- ")
                .append(shift().clock(step.second()))
                .append(' ')
                .append(step.what().replaceFirst("^You ", "I "))
                .append('\n'));
        parts().forEach(part -> text.append("\n## ")
                .append(part.label())
                .append("\n\n")
                .append(part.text())
                .append('\n'));
        return text.toString();
    }
}
