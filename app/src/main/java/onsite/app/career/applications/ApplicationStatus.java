package onsite.app.career.applications;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.career.application.ApplicationOutcome;
import onsite.career.application.ApplicationStage;

/// An application's stage and outcome, with the phrases that job trackers use for it.
public record ApplicationStatus(ApplicationStage stage, ApplicationOutcome outcome) {
    static final ApplicationStatus SAVED = open(ApplicationStage.SAVED);
    static final ApplicationStatus APPLIED = open(ApplicationStage.APPLIED);

    /// The statuses that users can choose.
    public static final List<ApplicationStatus> ALL = Stream.of(
                    ApplicationOutcome.OPEN, ApplicationOutcome.REJECTED, ApplicationOutcome.WITHDRAWN)
            .flatMap(end -> Stream.of(ApplicationStage.values()).map(at -> new ApplicationStatus(at, end)))
            .filter(each -> each.outcome == ApplicationOutcome.OPEN || each.stage != ApplicationStage.SIGNED)
            .filter(each -> each.outcome != ApplicationOutcome.REJECTED || each.stage != ApplicationStage.SAVED)
            .toList();

    private static final String PLANNED = "(scheduled|booked|done|completed?|passed|stage|sent)?";

    /// Patterns for whole phrases, matched on letters only. "Declined", "Closed" and "In progress" are omitted on
    /// purpose: they're ambiguous.
    private static final Map<ApplicationStatus, Pattern> PHRASES = Map.of(
            SAVED,
            phrases(
                    "saved|wish(list)?|bookmark(ed)?|not(yet)?(applied|started|submitted)(yet)?",
                    "(ready|need|want|plan|planning|yet)?toapply|applying|todo|interested",
                    "draft|prospect|researching|considering|planned|backlog|shortlist"),
            APPLIED,
            phrases(
                    "applied|(application|resume|cv)?(submitted|sent|received|viewed)",
                    "(under|in)review|reviewing|underconsideration|pending|followed?up|followup",
                    "(a?waiting)(for)?(a)?(response|reply|feedback)?|ghosted|active|open",
                    "no(response|reply|answer)(yet)?|referred"),
            open(ApplicationStage.SCREEN),
            phrases(
                    "(phone|recruiter|hr|tech|technical|initial|intro|hiringmanager)?"
                            + "(screen|screening|call|interview(s|ing|ed)?)"
                            + PLANNED,
                    "(first|second|st|nd|technical)(round)?(interview)?|round",
                    "(takehome(test|assignment|challenge)?|oa|(online|technical)?assessment"
                            + "|coding(challenge|test))"
                            + PLANNED),
            open(ApplicationStage.ONSITE),
            phrases("((virtual)?onsite|final|loop|panel|superday)(rounds?)?(interviews?)?" + PLANNED),
            open(ApplicationStage.OFFER),
            phrases("(job|verbal|received|got)?offer(s|ed|received|extended)?|negotiati(ng|on)"),
            open(ApplicationStage.SIGNED),
            phrases("(offer)?(signed|accepted)|(signed|accepted)offer|hired"),
            new ApplicationStatus(ApplicationStage.APPLIED, ApplicationOutcome.REJECTED),
            phrases(
                    "(auto)?reject(ed|ions?)?|denied|unsuccessful|nooffer|positionfilled",
                    "not(selected|movingforward|successful|hired)",
                    "nolongerunderconsideration"),
            new ApplicationStatus(ApplicationStage.APPLIED, ApplicationOutcome.WITHDRAWN),
            phrases("(i|application)?withdr(awn|ew|aw)(application)?"),
            new ApplicationStatus(ApplicationStage.OFFER, ApplicationOutcome.WITHDRAWN),
            phrases("offer(declined|turneddown)|i?(declined|turneddown)(the)?offer"));

    private static final Pattern BETWEEN = Pattern.compile("(?i)[/,;:()>→–—]| - |\\b(after|at|post)\\b");

    /// "Interview ❌" is over, but doesn't say who ended it.
    private static final Pattern CROSSED_OUT = Pattern.compile("[❌✗✘✖🚫⛔👎]|~~");

    private static ApplicationStatus open(ApplicationStage stage) {
        return new ApplicationStatus(stage, ApplicationOutcome.OPEN);
    }

    private static Pattern phrases(String... alternatives) {
        return Pattern.compile(String.join("|", alternatives));
    }

    /// Reads a phrase, or several, as in "Rejected after onsite". Empty unless every part is clear.
    static Optional<ApplicationStatus> read(String text) {
        if (text.contains("?")) {
            return Optional.empty();
        }
        return phrase(text)
                .or(() -> BETWEEN.splitAsStream(text)
                        .filter(part -> !ImportColumn.letters(part).isEmpty())
                        .map(ApplicationStatus::phrase)
                        .reduce((one, other) -> one.flatMap(a -> other.flatMap(a::and)))
                        .flatMap(status -> status))
                .filter(status -> status.outcome != ApplicationOutcome.OPEN
                        || !CROSSED_OUT.matcher(text).find());
    }

    private static Optional<ApplicationStatus> phrase(String text) {
        String letters = ImportColumn.letters(text);
        return PHRASES.entrySet().stream()
                .filter(each -> each.getValue().matcher(letters).matches())
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private Optional<ApplicationStatus> and(ApplicationStatus other) {
        ApplicationStage furthest = stage.compareTo(other.stage) > 0 ? stage : other.stage;
        ApplicationOutcome end = outcome == ApplicationOutcome.OPEN ? other.outcome : outcome;
        boolean contradicts = other.outcome != ApplicationOutcome.OPEN && other.outcome != end;
        // "Offer, rejected" doesn't say by whom, and "Saved, active" not whether it was sent.
        boolean unclear = (end == ApplicationOutcome.REJECTED && furthest == ApplicationStage.OFFER)
                || (stage == ApplicationStage.SAVED) != (other.stage == ApplicationStage.SAVED);
        return Optional.of(new ApplicationStatus(furthest, end))
                .filter(both -> !contradicts && !unclear && ALL.contains(both));
    }

    static Optional<ApplicationStatus> withId(String id) {
        return ALL.stream().filter(each -> each.id().equals(id)).findFirst();
    }

    /// Such as `onsite`, `rejected` or `rejected-onsite`.
    public String id() {
        if (outcome == ApplicationOutcome.OPEN) {
            return stage.id();
        }
        return outcome.id() + (stage == ApplicationStage.APPLIED ? "" : "-" + stage.id());
    }

    public String label() {
        if (outcome == ApplicationOutcome.OPEN) {
            return stage == ApplicationStage.SAVED ? "Saved, not applied yet" : stage.label();
        }
        return switch (stage) {
            case SAVED -> "Closed without applying";
            case APPLIED -> outcome.label() + " after applying";
            case SCREEN, ONSITE, OFFER, SIGNED ->
                outcome.label() + " after " + stage.label().toLowerCase(Locale.ROOT);
        };
    }
}
