package onsite.app.command;

import onsite.app.store.StoreException;
import onsite.app.terminal.BadInput;
import onsite.app.terminal.Exit;
import onsite.app.terminal.Terminal;
import onsite.app.web.WebServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Prints a command's exception as one sentence, and maps it to an exit code.
public final class Failure {
    private static final Logger log = LoggerFactory.getLogger(Failure.class);

    private Failure() {}

    /// @return the exit code
    public static int told(Exception e, Terminal terminal) {
        if (e instanceof BadInput || e instanceof StoreException || e instanceof WebServer.PortInUse) {
            terminal.err().println(e.getMessage());
            return Exit.BAD_INPUT;
        }
        log.error("the command failed", e);
        terminal.err().println("Onsite failed: " + e + ". This is a bug in Onsite.");
        return Exit.JUDGE_ERROR;
    }
}
