package onsite.app.platform.roundkinds;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.app.platform.rounds.Measure;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.rounds.StandardMeasure;
import onsite.catalog.interview.Bar;
import onsite.debrief.Tool;
import onsite.exercise.ExerciseId;
import onsite.exercise.interview.Round;

/// Every registered [RoundKind].
public record RoundKinds(List<RoundKind> all) {
    public RoundKinds {
        all = List.copyOf(all);
        Set<String> ids = new HashSet<>();
        for (RoundKind kind : all) {
            if (!ids.add(kind.id())) {
                throw new IllegalArgumentException("Two kinds of round have the id " + kind.id());
            }
        }
    }

    public Optional<RoundKind> named(String id) {
        return all.stream().filter(kind -> kind.id().equals(id)).findFirst();
    }

    public List<String> ids() {
        return all.stream().map(RoundKind::id).toList();
    }

    public List<String> idsOverMcp() {
        return all.stream().filter(RoundKind::overMcp).map(RoundKind::id).toList();
    }

    /// The kinds that the Mock page lists, in order.
    public List<RoundKind> menu() {
        return all.stream()
                .filter(kind -> kind.menu().isPresent())
                .sorted(Comparator.comparingInt(
                        kind -> kind.menu().orElseThrow().position()))
                .toList();
    }

    /// The kind in which to practice an interview's round: preferably one from the menu.
    public Optional<RoundKind> holding(Round round) {
        return Stream.concat(menu().stream(), all.stream())
                .filter(kind -> kind.holds(round))
                .findFirst();
    }

    public Room room(RoundPlan.Item item) {
        return of(item).map(RoundKind::room).orElseGet(Room.RoundPage::new);
    }

    public Bar bar(RoundPlan.Item item) {
        return of(item).filter(kind -> kind.countsAs() == item.type())
                .map(RoundKind::bar)
                .orElseGet(() -> Bar.of(item.type(), item.exercise().is(ExerciseId.QUESTION)));
    }

    public List<Tool> tools(RoundKind.Sitting sitting) {
        return of(sitting.item().plan())
                .map(kind -> kind.tools().apply(sitting))
                .orElse(List.of());
    }

    public Measure measure(RoundPlan.Item item) {
        return of(item).map(RoundKind::measure).orElse(StandardMeasure.VERDICTS);
    }

    public Optional<InterviewScript> script(RoundPlan.Item item) {
        return of(item).flatMap(RoundKind::script);
    }

    /// Among those for the item's exercise, the one that was started, or else the first of its type. A loop can also
    /// ask for an exercise that has none.
    private Optional<RoundKind> of(RoundPlan.Item item) {
        List<RoundKind> possible = all.stream()
                .filter(kind -> item.exercise().is(kind.exerciseKind()) && kind.isAssessment() == item.assessed())
                .toList();
        return item.kind()
                .flatMap(this::named)
                .filter(possible::contains)
                .or(() -> possible.stream()
                        .filter(kind -> kind.countsAs() == item.type())
                        .findFirst())
                .or(() -> possible.stream().findFirst());
    }
}
