package onsite.app.platform.rounds;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.interviewer.Costs;

/// What the interviewer has noted about one exercise.
///
/// @param all oldest first, without those that the candidate dismissed
/// @param dismissed as they were noted
public record RoundObservations(List<Entry> all, List<StoredObservation> dismissed) {
    static final RoundObservations NONE = new RoundObservations(List.of(), List.of());

    /// @param seq of the message in which it was said. It counts from then on, even if it's confirmed later
    /// @param index among that message's observations
    public record Entry(int seq, int index, StoredObservation noted) {}

    public RoundObservations {
        all = List.copyOf(all);
        dismissed = List.copyOf(dismissed);
    }

    RoundObservations with(int seq, List<StoredObservation> noted) {
        Stream<Entry> added = IntStream.range(0, noted.size()).mapToObj(i -> new Entry(seq, i, noted.get(i)));
        return new RoundObservations(Stream.concat(all.stream(), added).toList(), dismissed);
    }

    RoundObservations confirmedUpTo(int seq) {
        return new RoundObservations(
                all.stream()
                        .map(each -> each.seq() <= seq
                                ? new Entry(
                                        each.seq(), each.index(), each.noted().confirmed())
                                : each)
                        .toList(),
                dismissed);
    }

    RoundObservations withoutMessage(int seq) {
        return new RoundObservations(
                all.stream().filter(each -> each.seq() != seq).toList(), dismissed);
    }

    RoundObservations dismissing(Entry entry) {
        return new RoundObservations(
                all.stream().filter(each -> !each.equals(entry)).toList(),
                Stream.concat(dismissed.stream(), Stream.of(entry.noted())).toList());
    }

    public Optional<Entry> find(int seq, int index) {
        return all.stream()
                .filter(each -> each.seq() == seq && each.index() == index)
                .findFirst();
    }

    public Stream<Entry> about(StoredObservation.About about) {
        return all.stream().filter(each -> each.noted().about() == about);
    }

    /// The latest time and the latest space before an event, even if they're only proposed.
    public Costs costsBefore(int seq) {
        return all.stream()
                .filter(each -> each.seq() < seq)
                .map(each -> each.noted().costs())
                .reduce(Costs.NONE, Costs::updatedBy);
    }

    /// Those that may earn or cost points.
    Stream<Entry> counted(StoredObservation.About about) {
        return about(about).filter(each -> each.noted().counts());
    }

    /// Whether the candidate has rejected this reading of these words.
    public boolean wasDismissed(StoredObservation noted) {
        return dismissed.stream()
                .anyMatch(each -> each.about() == noted.about()
                        && each.value().equals(noted.value())
                        && each.evidence().quote().equals(noted.evidence().quote()));
    }
}
