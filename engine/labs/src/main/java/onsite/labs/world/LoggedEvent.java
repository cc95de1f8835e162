package onsite.labs.world;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// An event that a server logged, such as `leads [3, "n1"]`.
public record LoggedEvent(int at, String server, String event, List<@Nullable Object> details) {}
