package onsite.app.interview.feedback;

import io.javalin.http.Context;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import onsite.app.platform.answers.Subject;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.rounds.DebriefStore;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.debrief.Debrief;
import onsite.debrief.Round;
import onsite.debrief.Timeline;
import onsite.exercise.interview.Grade;

/// Stores what a friend entered in `grade-fields.jte`: a grade and a note.
///
/// @param user the candidate
public record FriendGrade(AppContext app, UserContext user) {

    private static final int NOTE_MAX = 10_000;
    private static final Pattern MARKDOWN = Pattern.compile("[\\p{Punct}&&[^.,?'\"]]");

    /// If the subject has a grade already, that stays, and the note is added below its debrief.
    public void take(Context form, Subject subject) {
        Grade grade = Grade.of(FormParams.field(form, "grade"))
                .orElseThrow(() -> Refusals.invalid("No grade", "Choose one of the four grades."));
        String note = asText(FormParams.optionalText(form, "remark", NOTE_MAX));
        Debrief given = Debrief.byFriend(subject.round(), grade, note, confirmed(form, subject.round()), "");
        var store = new DebriefStore(user.journal());
        user.journal().inTransaction(() -> {
            Optional<Debrief> first = subject.debrief(user.journal()).filter(Debrief::counts);
            if (first.isEmpty()) {
                subject.keep(given, user.journal(), app.now());
            } else if (!first.get().text().contains(note)) {
                store.put(
                        subject.key(),
                        first.get().withText(first.get().text() + "\n\n## A friend's note\n\n" + note),
                        app.now());
            }
        });
        user.practice().rateRound(subject.key());
    }

    /// So that Markdown shows it as it was typed.
    private static String asText(String note) {
        return note.strip()
                .lines()
                .map(line -> MARKDOWN.matcher(line.strip()).replaceAll("\\\\$0"))
                .collect(Collectors.joining("  \n"));
    }

    /// The field `claim-0` has the number of the line that bears the first claim out.
    private static Map<String, Integer> confirmed(Context form, Round round) {
        Map<String, Integer> confirmed = new HashMap<>();
        for (int i = 0; i < round.claims().size(); i++) {
            String line = FormParams.field(form, "claim-" + i);
            if (line.matches("\\d{1,5}")
                    && round.timeline()
                            .line(Integer.parseInt(line))
                            .filter(Timeline.Entry::isTheirs)
                            .isPresent()) {
                confirmed.put(round.claims().get(i).id(), Integer.valueOf(line));
            }
        }
        return confirmed;
    }
}
