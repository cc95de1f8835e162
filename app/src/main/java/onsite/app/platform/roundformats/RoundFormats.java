package onsite.app.platform.roundformats;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.app.platform.rounds.Measure;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.rounds.RoundRule;
import onsite.catalog.interview.Bar;
import onsite.debrief.Tool;
import onsite.exercise.ExerciseId;
import onsite.exercise.interview.Round;

/// Every registered [RoundFormat].
public record RoundFormats(List<RoundFormat> all) {
    public RoundFormats {
        all = List.copyOf(all);
        Set<String> ids = new HashSet<>();
        for (RoundFormat format : all) {
            if (!ids.add(format.id())) {
                throw new IllegalArgumentException("Two formats have the id " + format.id());
            }
        }
    }

    public Optional<RoundFormat> named(String id) {
        return all.stream().filter(format -> format.id().equals(id)).findFirst();
    }

    public List<String> ids() {
        return all.stream().map(RoundFormat::id).toList();
    }

    public List<String> idsOverMcp() {
        return all.stream().filter(RoundFormat::overMcp).map(RoundFormat::id).toList();
    }

    /// The formats that the Mock page lists, in order.
    public List<RoundFormat> menu() {
        return all.stream()
                .filter(format -> format.menu().isPresent())
                .sorted(Comparator.comparingInt(
                        format -> format.menu().orElseThrow().position()))
                .toList();
    }

    /// The format in which to practice an interview's round: preferably one from the menu.
    public Optional<RoundFormat> holding(Round round) {
        return Stream.concat(menu().stream(), all.stream())
                .filter(format -> format.holds(round))
                .findFirst();
    }

    public Room room(RoundPlan.Item item) {
        return of(item).map(RoundFormat::room).orElseGet(Room.RoundPage::new);
    }

    public Bar bar(RoundPlan.Item item) {
        return of(item).filter(format -> format.countsAs() == item.type())
                .map(RoundFormat::bar)
                .orElseGet(() -> Bar.of(item.type(), item.exercise().is(ExerciseId.QUESTION)));
    }

    public List<Tool> tools(RoundFormat.Sitting sitting) {
        return of(sitting.item().plan())
                .map(format -> format.tools().apply(sitting))
                .orElse(List.of());
    }

    public Measure rule(RoundPlan.Item item) {
        return of(item).map(RoundFormat::rule).orElse(RoundRule.VERDICTS);
    }

    public Optional<InterviewScript> script(RoundPlan.Item item) {
        return of(item).flatMap(RoundFormat::script);
    }

    /// Among those for the item's exercise, the one that was started, or else the first of its type. A loop can also
    /// ask for an exercise that has none.
    private Optional<RoundFormat> of(RoundPlan.Item item) {
        List<RoundFormat> ofKind = all.stream()
                .filter(format -> item.exercise().is(format.exerciseKind()) && format.isAssessment() == item.assessed())
                .toList();
        return item.kind()
                .flatMap(this::named)
                .filter(ofKind::contains)
                .or(() -> ofKind.stream()
                        .filter(format -> format.countsAs() == item.type())
                        .findFirst())
                .or(() -> ofKind.stream().findFirst());
    }
}
