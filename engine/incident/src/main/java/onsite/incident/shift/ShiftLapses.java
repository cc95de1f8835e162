package onsite.incident.shift;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.incident.drill.ActionType;
import onsite.incident.drill.UserJourney;

/// Finds what a candidate neglected besides the repair. Each lapse is a clause that follows "you".
record ShiftLapses(OnCallShift shift) {
    /// Fewer affected customers need no status update.
    private static final int CUSTOMERS_MIN = 20;

    /// Seconds from the page to a first update that count as silence.
    private static final int SILENCE = 300;

    private static final int INNOCENT_CHANGES_MIN = 2;

    List<String> all() {
        return shift.last(ShiftEvent.End.class)
                .flatMap(ShiftEvent.End::lapses)
                .orElseGet(() -> Stream.of(refunds(), silence(), suspects())
                        .flatMap(Optional::stream)
                        .toList());
    }

    private Optional<String> refunds() {
        int from = shift.completedActions().stream()
                .filter(done -> done.action().verb() == ActionType.REFUND)
                .mapToInt(OnCallShift.CompletedAction::began)
                .max()
                .orElse(0);
        int owed = shift.impact().of(UserJourney.STATEMENT, from, shift.now()).bad();
        String lapse = from == 0
                ? "never refunded " + DebriefPhrases.count(owed, "overcharged customer", "overcharged customers")
                : "overcharged " + DebriefPhrases.count(owed, "more customer", "more customers") + " after your refund";
        return owed > 0 ? Optional.of(lapse) : Optional.empty();
    }

    private Optional<String> silence() {
        int paged = shift.paged().orElse(shift.now());
        Optional<Integer> told = shift.all(ShiftEvent.Tell.class).stream()
                .filter(this::admits)
                .map(ShiftEvent::second)
                .findFirst();
        int until = told.orElse(shift.now());
        int affected = shift.impact().suffered(0, until);
        if (affected < CUSTOMERS_MIN
                || told.filter(at -> Math.min(at, shift.calmSince()) < paged + SILENCE)
                        .isPresent()) {
            return Optional.empty();
        }
        return Optional.of(
                told.isPresent()
                        ? "waited " + DebriefPhrases.duration(until - paged) + " before you told customers"
                        : "never told customers what was wrong, although " + DebriefPhrases.number(affected)
                                + " were affected");
    }

    /// Whether an update comes after a failure, and doesn't name only journeys that were fine.
    private boolean admits(ShiftEvent.Tell tell) {
        return UserJourney.OF_CUSTOMERS.stream()
                .filter(journey -> tell.about().isEmpty() || tell.about().contains(journey.id()))
                .anyMatch(
                        journey -> shift.impact().of(journey, 0, tell.second()).bad() > 0);
    }

    private Optional<String> suspects() {
        long innocent = shift.pins().stream().filter(shift::isInnocentChange).count();
        if (innocent < INNOCENT_CHANGES_MIN) {
            return Optional.empty();
        }
        return Optional.of("pinned " + innocent + " changes that had nothing to do with it");
    }
}
