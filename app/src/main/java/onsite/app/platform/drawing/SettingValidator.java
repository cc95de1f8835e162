package onsite.app.platform.drawing;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.exercise.text.HumanFormat;
import onsite.simulation.design.ArchitectureFile;
import onsite.systemdesign.drawing.DiagramEditor;
import onsite.systemdesign.drawing.PartSettings;

/// Refuses a value that the simulator can't read, with an `IllegalArgumentException` of one sentence. It tries
/// the value in a sample design, so that only the parser has the rules, and other mistakes don't interfere.
final class SettingValidator {
    private static final String SAMPLE = """
        components:
          cache: {kind: cache, machines: 1}
          files: {product: s3}
          cron: {kind: scheduler, calls: [{to: files, retries: 1}]}
        """;
    private static final Pattern RANGE = Pattern.compile("a whole number from .*");
    private static final String SHARE = "a percentage from 0% to 100%";
    private static final String TIME = "a time with a unit, such as 50ms or 2s";

    private SettingValidator() {}

    static void checkPart(PartField field, String value) {
        String part = switch (field) {
            case EVERY, JOBS -> "cron";
            case HEADROOM -> "files";
            default -> "cache";
        };
        String expected = switch (field) {
            case MACHINES, SERVERS, SHARDS, REPLICAS, JOBS, QUEUE -> "a whole number, such as 4";
            case HOT, HITS, ASSUMED_HITS -> SHARE;
            case HEADROOM -> "a factor, such as 3x";
            case EVERY, SERVICE, ASSUMED_TIME -> TIME;
            case TABLES, SHARD_KEY, TOPICS, NOTE -> "plain text";
        };
        check(new PartSettings(true).set(SAMPLE, part, field.key(), value), field.label(), expected);
    }

    static void checkCall(String key, String value) {
        if (List.of("share", "timeout", "backoff").contains(key)) {
            check(
                    DiagramEditor.setCall(SAMPLE, "cron", "files", key, value),
                    HumanFormat.capitalize(key),
                    key.equals("share") ? SHARE : TIME);
        }
    }

    private static void check(String design, String label, String expected) {
        List<String> mistakes = new ArrayList<>();
        if (ArchitectureFile.sketch(design, List.of("any"), (_, sentence) -> mistakes.add(sentence))
                .isEmpty()) {
            Matcher range = RANGE.matcher(String.join("\n", mistakes));
            throw new IllegalArgumentException(
                    "“%s” needs %s.".formatted(label, range.find() ? range.group() : expected));
        }
    }
}
