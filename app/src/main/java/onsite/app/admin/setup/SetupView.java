package onsite.app.admin.setup;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.html.Form;
import onsite.catalog.Diagnostic;
import onsite.exercise.text.HumanFormat;
import onsite.runner.JudgeEnvironment;
import onsite.runner.language.Toolchain;

/// @param broken errors in the content folder
/// @param home the data folder
public record SetupView(JudgeEnvironment here, int problems, List<Diagnostic> broken, Path home) {
    /// Everything on the page.
    ///
    /// @param folder the form for taking the models from a folder
    public record Page(
            SetupView machine,
            ModelsView models,
            Form folder,
            LanguageModelForm choice,
            RecognizerPages.View recognizer,
            BackupsView backups) {

        /// A short privacy note on where the data goes.
        public String leaves() {
            Optional<String> audio =
                    recognizer.server().filter(it -> !it.isOnThisMachine()).map(it -> "Audio goes to " + it.host());
            boolean textLeaves =
                    choice.server().filter(it -> !it.isOnThisMachine()).isPresent();
            return audio.map(note -> textLeaves ? choice.leaves() + ". " + note : note)
                    .orElseGet(choice::leaves);
        }
    }

    public McpSnippets assistant() {
        return McpSnippets.of(System.getProperty("onsite.launcher", "onsite"), home, HostEnvironment.current());
    }

    /// The most serious thing that's wrong.
    public String headline(boolean isolated) {
        if (!isolated) {
            return "The sandbox is missing.";
        }
        List<String> missing = here.toolchains().stream()
                .filter(tool -> !tool.works())
                .map(tool -> tool.language().label())
                .toList();
        if (!missing.isEmpty()) {
            return "Onsite can't run " + String.join(" or ", missing) + " yet.";
        }
        return broken.isEmpty() ? "Ready to run your code." : "The content has mistakes.";
    }

    public String content() {
        return HumanFormat.count(problems, "problem")
                + (broken.isEmpty() ? "" : ". Fix these mistakes to see the rest:");
    }

    /// How to install a missing language, and what else to know about it.
    public static List<String> remarks(Toolchain tool) {
        return tool.isPresent()
                ? tool.remarks()
                : Stream.concat(Stream.of(tool.advice()), tool.remarks().stream())
                        .toList();
    }
}
