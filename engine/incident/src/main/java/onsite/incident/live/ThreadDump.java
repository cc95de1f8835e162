package onsite.incident.live;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.incident.drill.Evidence;

/// A server's parsed thread dump.
///
/// @param groups threads with the same stack in the shop's code, largest group first
/// @param deadlock the JVM's deadlock report; empty if it found none
/// @param text the raw dump, as `jcmd Thread.print` prints it
public record ThreadDump(String server, List<Group> groups, String deadlock, String text) {
    private static final Pattern STATE = Pattern.compile("Thread\\.State: (\\w+)");
    private static final String DEADLOCK = "Found one Java-level deadlock";

    public ThreadDump {
        groups = List.copyOf(groups);
    }

    /// @param state such as `WAITING`
    /// @param frames the innermost frame, then the shop's own; none for idle threads
    public record Group(int threads, String state, List<String> frames) {
        public Group {
            frames = List.copyOf(frames);
        }
    }

    static ThreadDump parse(String server, String text) {
        int deadlock = text.indexOf(DEADLOCK);
        var counts = new LinkedHashMap<Group, Integer>();
        for (String thread : (deadlock < 0 ? text : text.substring(0, deadlock)).split("\n\n", -1)) {
            Matcher state = STATE.matcher(thread);
            if (thread.strip().startsWith("\"worker-") && state.find()) {
                List<String> frames = frames(thread);
                counts.merge(new Group(1, frames.isEmpty() ? "IDLE" : state.group(1), frames), 1, Integer::sum);
            }
        }
        List<Group> groups = counts.entrySet().stream()
                .map(each -> new Group(
                        each.getValue(), each.getKey().state(), each.getKey().frames()))
                .sorted(Comparator.comparingInt(Group::threads).reversed())
                .toList();
        return new ThreadDump(
                server,
                groups,
                deadlock < 0
                        ? ""
                        : text.substring(deadlock)
                                .split("Java stack information", -1)[0]
                                .strip(),
                text);
    }

    private static List<String> frames(String thread) {
        List<String> all = thread.lines()
                .map(String::strip)
                .filter(line -> line.startsWith("at "))
                .map(line -> line.substring(3).replaceFirst("\\(java\\.\\w+@[^/]*/", "("))
                .toList();
        List<String> ours = all.stream()
                .filter(frame -> frame.startsWith("shop.") && !frame.contains("$$Lambda") && !frame.contains("lambda$"))
                .toList();
        return ours.isEmpty()
                ? ours
                : Stream.concat(Stream.of(all.getFirst()), ours.stream())
                        .distinct()
                        .toList();
    }

    public Evidence evidence() {
        var facts = new ArrayList<Evidence.Fact>();
        groups.forEach(group ->
                facts.add(new Evidence.Fact(group.state() + " " + String.join(" ", group.frames()), group.threads())));
        if (!deadlock.isEmpty()) {
            facts.add(new Evidence.Fact(DEADLOCK, 1));
        }
        return new Evidence(Evidence.Kind.THREADS, server, "", "A thread dump of " + server, facts);
    }
}
