package onsite.app.platform.text;

import java.io.PrintStream;
import java.util.function.Consumer;
import onsite.exercise.Judgement;
import onsite.exercise.JudgingListener;

/// Shows judging progress on stderr: one line updated in place on a TTY, and otherwise one line per step.
public final class ProgressLine implements JudgingListener, AutoCloseable {
    private static final String ERASE = "\r\u001b[K";

    private final PrintStream err;
    private final boolean lively;
    private final Consumer<Judgement> announce;

    public ProgressLine(Terminal terminal) {
        this(terminal, verdict -> {});
    }

    /// @param announce prints a verdict before its explanation is ready
    public ProgressLine(Terminal terminal, Consumer<Judgement> announce) {
        this.announce = announce;
        this.err = terminal.err();
        this.lively = terminal.lively();
    }

    private synchronized void step(String words) {
        if (lively) {
            err.print(ERASE + TextLayout.cut(words, Terminal.WIDTH - 1));
            err.flush();
        } else {
            err.println(words);
        }
    }

    /// Shows a step only on a TTY.
    public void detail(String words) {
        if (lively) {
            step(words);
        }
    }

    @Override
    public void queued(int ahead) {
        if (ahead > 0) {
            step("waiting, " + ahead + " ahead");
        }
    }

    @Override
    public void compiling() {
        step("compiling");
    }

    @Override
    public void running(int testsTotal) {
        step(testsTotal == 0 ? "running tests" : "running " + testsTotal + " tests");
    }

    @Override
    public void tested(int done, int testsTotal) {
        detail("running " + done + " of " + testsTotal + " tests");
    }

    @Override
    public void remeasuring() {
        step("over the time limit; measuring again in case this computer is busy");
    }

    @Override
    public void accepted(int testsPassed) {
        step("accepted; checking for follow-ups");
    }

    @Override
    public void explaining(Judgement verdict) {
        erase();
        announce.accept(verdict);
        step("looking for an explanation");
    }

    /// Clears the line, so that something else can be printed.
    public synchronized void erase() {
        if (lively) {
            err.print(ERASE);
            err.flush();
        }
    }

    @Override
    public void close() {
        erase();
    }
}
