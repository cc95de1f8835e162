package onsite.app.platform.command;

import onsite.app.platform.store.StoreException;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.ExitCode;
import onsite.app.platform.text.Terminal;
import onsite.app.platform.web.WebServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Prints a command's exception as one sentence, and maps it to an exit code.
public final class CommandErrorHandler {
    private static final Logger log = LoggerFactory.getLogger(CommandErrorHandler.class);

    private CommandErrorHandler() {}

    /// @return the exit code
    public static int report(Exception e, Terminal terminal) {
        if (e instanceof BadInputException || e instanceof StoreException || e instanceof WebServer.PortInUse) {
            terminal.err().println(e.getMessage());
            return ExitCode.BAD_INPUT;
        }
        log.error("the command failed", e);
        terminal.err().println("Onsite failed: " + e + ". This is a bug in Onsite.");
        return ExitCode.JUDGE_ERROR;
    }
}
