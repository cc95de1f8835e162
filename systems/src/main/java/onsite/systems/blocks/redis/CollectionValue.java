package onsite.systems.blocks.redis;

import java.util.stream.Stream;

/// A value with several elements. A key whose container is empty doesn't exist.
sealed interface CollectionValue permits SortedSet, HashCommands.Hash, ListCommands.Items, SetCommands.Members {
    /// The name that `TYPE` reports.
    String type();

    int size();

    /// The approximate memory use.
    long bytes();

    /// The words of a command that creates it.
    Stream<String> recreate(String key);
}
