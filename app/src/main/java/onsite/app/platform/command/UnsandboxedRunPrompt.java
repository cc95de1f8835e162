package onsite.app.platform.command;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import onsite.app.platform.submissions.UnsandboxedRunConsent;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.Terminal;
import onsite.app.platform.text.TextLayout;

/// Asks in the terminal whether code may run without a sandbox, at most once. Thread-safe.
final class UnsandboxedRunPrompt implements Consumer<List<String>> {
    private final UnsandboxedRunConsent waiver;
    private final Terminal terminal;
    private final Optional<InputStream> keyboard;
    private boolean asked;

    /// @param keyboard empty in a script
    UnsandboxedRunPrompt(UnsandboxedRunConsent waiver, Terminal terminal, Optional<InputStream> keyboard) {
        this.waiver = waiver;
        this.terminal = terminal;
        this.keyboard = keyboard;
    }

    /// @param reasons why there is no sandbox
    /// @throws BadInputException unless the answer is yes
    @Override
    public synchronized void accept(List<String> reasons) {
        if (!asked && keyboard.isPresent()) {
            asked = true;
            say("There's no sandbox here, so code that you run could read and change your files.");
            reasons.forEach(reason -> say("! " + reason));
            terminal.err().print("Run code without a sandbox from now on? [y/N] ");
            terminal.err().flush();
            if (List.of("y", "yes").contains(answer(keyboard.get()))) {
                waiver.give();
            }
        }
        if (!waiver.isGiven()) {
            throw new BadInputException("Onsite ran nothing, because there's no sandbox here: ./onsite doctor says why,"
                    + " and "
                    + UnsandboxedRunConsent.VARIABLE
                    + "=yes runs code without one.");
        }
    }

    private void say(String text) {
        TextLayout.wrapped(text, Terminal.WIDTH).forEach(terminal.err()::println);
    }

    /// Reads no further than the line, because the command may read the rest.
    private static String answer(InputStream in) {
        var line = new StringBuilder();
        try {
            for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
                line.append((char) next);
            }
        } catch (IOException e) {
            return "";
        }
        return line.toString().strip().toLowerCase(Locale.ROOT);
    }
}
