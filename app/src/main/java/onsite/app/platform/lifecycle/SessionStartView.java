package onsite.app.platform.lifecycle;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.html.FormattedTime;
import onsite.exercise.ExerciseInfo;

/// The view model of a start page: an exercise and its recent sessions.
///
/// @param recent newest first
public record SessionStartView<S>(ExerciseInfo exercise, List<Attempt<S>> recent) {
    /// @param summary such as `14 of 20`
    public record Attempt<S>(String address, S state, boolean open, String summary, FormattedTime at) {}

    public SessionStartView {
        recent = List.copyOf(recent);
    }

    /// The newest session, if it's unfinished.
    public Optional<Attempt<S>> open() {
        return recent.stream().limit(1).filter(Attempt::open).findFirst();
    }

    /// The sessions other than [#open].
    public List<Attempt<S>> past() {
        return recent.subList(open().isPresent() ? 1 : 0, recent.size());
    }
}
