package onsite.app.admin.setup;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.html.Form;
import onsite.app.platform.modelclient.CheckView;
import onsite.app.platform.modelclient.ConnectionTest;
import onsite.app.platform.modelclient.LlmEndpoint;

/// The language model form in Setup. It never shows the key.
///
/// @param server empty if no model is configured
/// @param needsYes whether it passes requests on, and the candidate has yet to allow that
/// @param check empty if no model is configured
/// @param step what the candidate has just done
public record LanguageModelForm(
        Optional<LlmEndpoint> server, boolean needsYes, Optional<CheckView> check, Form form, Step step) {

    public sealed interface Step {
        record Start() implements Step {}

        /// @param advice for when nothing was found; may be empty
        record Searched(List<LocalServer> found, String advice) implements Step {}

        /// @param models empty if the server lists none, so that the candidate has to type a name
        record Listed(URI address, List<String> models) implements Step {}

        record Tested(ConnectionTest result) implements Step {}
    }

    public boolean isOpen() {
        return needsYes || form.hasComplaints() || !(step instanceof Step.Start);
    }

    /// Whether to show the ways to choose a model without a click.
    public boolean isChoosing() {
        return server.isEmpty()
                || ((form.hasComplaints() || !(step instanceof Step.Start))
                        && !(step instanceof Step.Tested tested
                                && tested.result().passed()));
    }

    public static String exampleAddress() {
        return LocalServer.usual(HostEnvironment.current().ownComputer())
                .getFirst()
                .address()
                .toString();
    }

    /// For the fold, which is often closed.
    public String summary() {
        return note()
                + (check.filter(it -> it.lacksTools() || (!it.passed() && !it.running()))
                                .isPresent()
                        ? ", not interviewing"
                        : "");
    }

    public String note() {
        return server.map(it -> it.model() + " at " + it.host()).orElse("Off");
    }

    /// A short privacy note on where the data goes.
    public String leaves() {
        return server.map(it ->
                        "Interviews go to " + (it.isOnThisMachine() ? "a server on this machine" : it.recipient()))
                .orElse("Nothing leaves this machine");
    }

    public String destination() {
        return server.map(it -> it.isOnThisMachine()
                        ? "All of this goes to "
                                + it.host()
                                + ", a server on this machine. Ollama reports whether it passes"
                                + " requests on, but Onsite can't tell for other servers."
                        : "All of this leaves your machine and goes to "
                                + it.recipient()
                                + (it.lacksEncryption() ? ", without encryption." : "."))
                .orElse("Unless the model runs on this machine, all of this leaves it.");
    }

    public String keyHint() {
        if (step instanceof Step.Listed) {
            return "The server replied, and Onsite has kept any key that you entered. Choose a model below.";
        }
        return server.filter(it -> !it.key().isEmpty()).isPresent()
                ? "Leave it empty to keep the saved key."
                : "It stays in your data folder, and is never exported.";
    }
}
