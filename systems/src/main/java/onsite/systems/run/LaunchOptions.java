package onsite.systems.run;

import java.nio.file.Path;
import java.util.Map;

/// The options for running a system.
///
/// @param instances the number of servers
/// @param data a folder that exists or can be created
/// @param real use PostgreSQL, Redis and RabbitMQ instead of embedded storage
/// @param options the system's own, such as `fanout` and `write` for `--fanout write`
public record LaunchOptions(int port, int instances, Path data, boolean real, Map<String, String> options) {
    public static final int INSTANCES_MAX = 16;

    public LaunchOptions {
        options = Map.copyOf(options);
        if (instances < 1 || instances > INSTANCES_MAX) {
            throw new IllegalArgumentException("Run 1 to " + INSTANCES_MAX + " instances.");
        }
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException("A port is a number from 1 to 65535.");
        }
    }
}
