package onsite.bench;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The arguments of `bench/run crowd`, such as `minutes=2 workers=1`.
///
/// @param rate submissions per person per minute
/// @param cores of each worker
/// @param problems how many different ones people work on
/// @param teaching whether to time an assignment's page, instead of the load
/// @param launcher starts Onsite
/// @param cgroup the folder of a control group for the workers
record LoadTestOptions(
        Duration length,
        int people,
        int workers,
        int cores,
        double rate,
        int problems,
        boolean kills,
        boolean teaching,
        Path launcher,
        Optional<Path> cgroup) {

    /// @throws IllegalArgumentException with a message that names the bad argument
    static LoadTestOptions of(Path root, List<String> words) {
        Map<String, String> all = new HashMap<>(Map.of(
                "minutes",
                "10",
                "people",
                "200",
                "workers",
                "3",
                "cores",
                "1",
                "rate",
                "0.5",
                "problems",
                "8",
                "kills",
                "yes",
                "cgroup",
                "",
                "launcher",
                root.resolve("onsite").toString()));
        all.put("teaching", "no");
        for (String word : words) {
            String[] parts = word.split("=", 2);
            if (parts.length < 2 || all.replace(parts[0], parts[1]) == null) {
                throw new IllegalArgumentException("'"
                        + word
                        + "' isn't one of minutes=, people=, workers=, cores=, rate=,"
                        + " problems=, kills=, teaching=, cgroup= and launcher=.");
            }
        }
        Optional<Path> cgroup = Optional.ofNullable(all.get("cgroup"))
                .filter(name -> !name.isEmpty())
                .map(Path::of);
        if (cgroup.isPresent() && !Files.isWritable(cgroup.get().resolve("cgroup.procs"))) {
            throw new IllegalArgumentException(cgroup.get() + " isn't a control group that you can join.");
        }
        return new LoadTestOptions(
                Duration.ofSeconds((long) Math.ceil(60 * number(all, "minutes"))),
                (int) Math.ceil(number(all, "people")),
                (int) Math.ceil(number(all, "workers")),
                (int) Math.ceil(number(all, "cores")),
                number(all, "rate"),
                (int) Math.ceil(number(all, "problems")),
                isYes(all, "kills"),
                isYes(all, "teaching"),
                Path.of(all.getOrDefault("launcher", "")),
                cgroup);
    }

    private static boolean isYes(Map<String, String> all, String name) {
        if (!all.getOrDefault(name, "").matches("yes|no")) {
            throw new IllegalArgumentException(name + "= takes yes or no.");
        }
        return "yes".equals(all.get(name));
    }

    private static double number(Map<String, String> all, String name) {
        String text = all.getOrDefault(name, "");
        if (!text.matches("\\d+(\\.\\d+)?") || Double.parseDouble(text) == 0) {
            throw new IllegalArgumentException(name + "= takes a number above 0, not '" + text + "'.");
        }
        return Double.parseDouble(text);
    }
}
