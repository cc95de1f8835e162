package onsite.app.platform.command;

import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Generates problems' tests in another process, so that neither this command nor the first verdict waits for them. The
/// server and a new process both run the hidden command `prepare`.
public record BackgroundTestGeneration(List<Slug> problems, Language language) {
    private static final Logger log = LoggerFactory.getLogger(BackgroundTestGeneration.class);

    public BackgroundTestGeneration {
        problems = List.copyOf(problems);
    }

    /// Uses the server, or else starts a process that outlives this one and ends when it's done.
    /// Returns immediately.
    public void begin(CommandContext context) {
        if (!problems.isEmpty() && !beginOnServer(context)) {
            beginInOwnProcess();
        }
    }

    /// @return false if there's no server
    public boolean beginOnServer(CommandContext context) {
        return context.server().run(words()).exit().isPresent();
    }

    private void beginInOwnProcess() {
        String launcher = System.getProperty("onsite.launcher");
        if (launcher == null) {
            return;
        }
        var command = new ArrayList<>(List.of("nice", "sh", launcher));
        command.addAll(words());
        try {
            // If it inherited our streams, a pipe's reader wouldn't see EOF until it exits.
            new ProcessBuilder(command)
                    .redirectInput(new File("/dev/null"))
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException e) {
            log.debug("the first verdict has to generate its own tests", e);
        }
    }

    private List<String> words() {
        var words = new ArrayList<>(List.of("prepare", "--lang", language.id()));
        problems.forEach(problem -> words.add(problem.text()));
        return words;
    }
}
