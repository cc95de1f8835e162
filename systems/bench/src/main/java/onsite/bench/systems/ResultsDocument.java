package onsite.bench.systems;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Updates the results document. Each benchmark replaces the part between its own two marker comments.
public final class ResultsDocument {
    private static final MathContext TWO_DIGITS = new MathContext(2);

    private ResultsDocument() {}

    /// @param program such as `bench/systems`
    public static void write(Path file, String program, String text) throws IOException {
        Files.writeString(file, replace(Files.readString(file), program, text));
    }

    static String replace(String document, String program, String text) {
        String begin = "<!-- written by " + program + " -->\n";
        String end = "<!-- end of " + program + " -->";
        var part = Pattern.compile("(?s)" + Pattern.quote(begin) + ".*" + Pattern.quote(end));
        Matcher old = part.matcher(document);
        if (!old.find()) {
            throw new IllegalStateException("The document has no line " + begin.strip());
        }
        return old.replaceFirst(Matcher.quoteReplacement(begin + text + "\n" + end));
    }

    /// Describes the machine. Call it first, before the benchmark raises the load average.
    public static String machine() {
        return String.format(
                Locale.ROOT,
                "Measured on %s, on %d cores, JDK %s. The load average was %.1f when we began.",
                LocalDate.now(ZoneId.systemDefault()),
                Runtime.getRuntime().availableProcessors(),
                Runtime.version(),
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
    }

    /// Rounds to two significant digits; the rest is noise.
    public static String rounded(double number) {
        var digits = new BigDecimal(number).round(TWO_DIGITS);
        return String.format(Locale.ROOT, "%,." + Math.max(0, digits.scale()) + "f", digits);
    }
}
