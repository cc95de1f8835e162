package onsite.workshop;

import java.util.Optional;

/// The queue of work that waits for a worker.
///
/// [RoundRobinUserQueue] keeps it in memory. Workers on several machines can share a database-backed queue, because
/// they only ever ask for the next item.
///
/// @param <T> the work item, compared with `equals`
public interface WorkQueue<T> {

    /// @param owner the user who submitted it
    void add(String owner, T work);

    /// Removes and returns the next item for a free worker.
    Optional<T> next();

    /// @return false if it's no longer queued, because a worker has taken it
    boolean remove(T work);

    int size();

    /// The number of items ahead of this one, assuming no new arrivals.
    int ahead(T work);
}
