package onsite.catalog;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.catalog.text.ErrorText;
import onsite.catalog.yaml.YamlBinder;
import onsite.catalog.yaml.YamlLocations;
import onsite.exercise.BannedTechnique;
import onsite.exercise.Limits;
import onsite.exercise.text.HumanFormat;

/// The `limits` field of `problem.yaml`. Omitted values come from [Limits#DEFAULT].
record LimitsParser(
        Bytes memory,
        Duration wall,
        Cpu cpu,
        Bytes output,
        int processes,
        int pythonSkips,
        Set<BannedTechnique> without,
        Set<BannedTechnique> followUpWithout) {
    private static final Pattern QUANTITY = Pattern.compile("([0-9]{1,9}(?:\\.[0-9]{1,3})?)\\s*([A-Za-z]+)");
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,4}(\\.[0-9]{1,3})?");
    private static final Map<String, Long> BYTES = Map.of("B", 1L, "KiB", 1L << 10, "MiB", 1L << 20, "GiB", 1L << 30);
    private static final Map<String, Long> MILLIS = Map.of("ms", 1L, "s", 1000L, "min", 60_000L);
    private static final Duration DURATION_MAX = Duration.ofMinutes(10);

    record Cpu(double factor, Duration min, Duration max) {}

    record Bytes(long number) {}

    static YamlBinder rules(YamlBinder binder) {
        Limits usual = Limits.DEFAULT;
        return binder.key("pythonSkips", "python_skips")
                .defaultValue("memory", new Bytes(usual.memoryBytes()))
                .defaultValue("output", new Bytes(usual.outputBytes()))
                .defaultValue("wall", usual.wall())
                .defaultValue("cpu", new Cpu(usual.factor(), usual.cpuMin(), usual.cpuMax()))
                .defaultValue("factor", usual.factor())
                .defaultValue("min", usual.cpuMin())
                .defaultValue("max", usual.cpuMax())
                .defaultValue("processes", usual.processes())
                .defaultValue("pythonSkips", usual.sizesPythonSkips())
                .defaultValue("without", usual.bans())
                .defaultValue("followUpWithout", usual.followUpBans())
                .range("processes", 1, 1024)
                .range("pythonSkips", 0, 4)
                .parser(double.class, LimitsParser::factor)
                .parser(Bytes.class, LimitsParser::bytes)
                .parser(Duration.class, LimitsParser::duration)
                .check(LimitsParser.class, LimitsParser::check);
    }

    Limits limits() {
        return new Limits(
                cpu.factor,
                cpu.min,
                cpu.max,
                wall,
                memory.number,
                output.number,
                processes,
                pythonSkips,
                without,
                followUpWithout);
    }

    private void check(YamlLocations lines) {
        if (memory.number < 16L << 20 || memory.number > 8L << 30) {
            lines.of(this, "memory").mustBe("from 16 MiB to 8 GiB");
        }
        if (output.number < 1 || output.number > 64L << 20) {
            lines.of(this, "output").mustBe("from 1 B to 64 MiB");
        }
        if (followUpWithout.stream().anyMatch(without::contains)) {
            lines.of(this, "followUpWithout").mistake("a ban can't be in both without and followUpWithout: remove one");
        }
        if (cpu.max.compareTo(cpu.min) < 0 || wall.compareTo(cpu.max) < 0) {
            lines.of(this)
                    .mistake("cpu min ("
                            + HumanFormat.seconds(cpu.min)
                            + "), cpu max ("
                            + HumanFormat.seconds(cpu.max)
                            + ") and wall ("
                            + HumanFormat.seconds(wall)
                            + ") must be in ascending order: change one of them");
        }
    }

    private static double factor(String text) {
        double number = NUMBER.matcher(text).matches() ? Double.parseDouble(text) : Double.NaN;
        if (!(number >= 1.1 && number <= 100)) {
            throw new IllegalArgumentException(
                    "factor must be a number from 1.1 to 100, not " + ErrorText.quoted(text));
        }
        return number;
    }

    private static Bytes bytes(String text) {
        return new Bytes(quantity(text, BYTES, "an amount of memory: write 256 MiB, or use B, KiB or GiB"));
    }

    private static Duration duration(String text) {
        var duration = Duration.ofMillis(quantity(text, MILLIS, "a duration: write 500 ms, 2 s or 1 min"));
        if (!duration.isPositive() || duration.compareTo(DURATION_MAX) > 0) {
            throw new IllegalArgumentException(
                    ErrorText.quoted(text) + " is out of bounds: write a duration from 1 ms to 10 min");
        }
        return duration;
    }

    private static long quantity(String text, Map<String, Long> units, String form) {
        Matcher matcher = QUANTITY.matcher(text);
        Long unit = matcher.matches() ? units.get(matcher.group(2)) : null;
        if (unit == null) {
            throw new IllegalArgumentException(ErrorText.quoted(text) + " is not " + form);
        }
        return new BigDecimal(matcher.group(1))
                .multiply(BigDecimal.valueOf(unit))
                .longValue();
    }
}
