package onsite.app.platform.text;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/// A command's output streams.
///
/// @param out results
/// @param err progress and errors
/// @param paint colors for `out`
/// @param lively whether `err` is a TTY, so that a line can be updated in place
public record Terminal(PrintStream out, PrintStream err, TerminalColors paint, boolean lively) {
    public static final int WIDTH = 80;

    /// Honors `NO_COLOR` and `TERM=dumb`.
    public static Terminal of(
            PrintStream out,
            PrintStream err,
            boolean outIsTerminal,
            boolean errIsTerminal,
            Map<String, String> environment) {
        boolean plain = !environment.getOrDefault("NO_COLOR", "").isEmpty()
                || environment.getOrDefault("TERM", "").equals("dumb");
        return new Terminal(
                out,
                err,
                outIsTerminal && !plain ? TerminalColors.ANSI : TerminalColors.NONE,
                errIsTerminal && !environment.getOrDefault("TERM", "").equals("dumb"));
    }

    /// Leaves out the first lines of `out`, because they've been printed already.
    public Terminal skipping(int lines) {
        if (lines == 0) {
            return this;
        }
        var rest = new OutputStream() {
            private int left = lines;

            @Override
            public void write(int b) {
                if (left == 0) {
                    out.write(b);
                } else if (b == '\n') {
                    left--;
                }
            }

            @Override
            public void flush() {
                out.flush();
            }
        };
        return new Terminal(new PrintStream(rest, true, StandardCharsets.UTF_8), err, paint, lively);
    }
}
