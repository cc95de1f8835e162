package onsite.app.study.importpreview;

import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Scanner;
import java.util.function.Function;
import onsite.app.platform.text.DisplaySanitizer;
import onsite.exercise.text.HumanFormat;

/// Previews an import in a terminal, and asks for answers and consent if somebody is at the keyboard.
public final class ImportDialog {
    public static final String UNDO = "To undo this import, run ./onsite import --undo.";

    private final PrintStream out;
    private final Optional<Scanner> keyboard;
    private final Map<String, String> given;

    /// @param keyboard empty in a script
    /// @param given the answers from the command line
    public ImportDialog(PrintStream out, Optional<InputStream> keyboard, Map<String, String> given) {
        this.out = out;
        this.keyboard = keyboard.map(in -> new Scanner(in, StandardCharsets.UTF_8));
        this.given = new LinkedHashMap<>(given);
    }

    public boolean isInteractive() {
        return keyboard.isPresent();
    }

    /// Shows a preview, and without a keyboard, how to answer its questions.
    public <T extends PendingImport> T show(Function<ImportAnswers, T> reader) {
        var answers = new ImportAnswers(given);
        T pending = reader.apply(answers);
        describe(pending.preview(), answers);
        return pending;
    }

    /// @param answers as the reader left them
    public void describe(ImportPreview preview, ImportAnswers answers) {
        preview.summary().forEach(out::println);
        preview.items().stream()
                .filter(item -> !item.skipped())
                .forEach(item -> print(item.name() + (item.detail().isEmpty() ? "" : " (" + item.detail() + ")")));
        section(
                "Onsite reads it like this:",
                answers.questions().stream()
                        .flatMap(question ->
                                question.chosen().map(choice -> question.key() + "=" + choice.id()).stream())
                        .toList());
        section("Left out:", preview.losses());
        section(
                "Left out until you answer:",
                answers.open().stream().map(this::withAdvice).toList());
        section("These answers don't fit any question:", answers.unused());
    }

    private String withAdvice(ImportQuestion question) {
        String choices = HumanFormat.list(
                question.choices().stream()
                        .map(choice -> choice.id() + " (" + choice.label() + ")")
                        .toList(),
                "or");
        String how = isInteractive() ? "Type" : "Add --answer";
        return "%s %s \"%s=ANSWER\", with %s.".formatted(question.text(), how, question.key(), choices);
    }

    /// Asks the open questions, then takes corrections until the user says yes or no.
    ///
    /// @return empty unless they said yes
    public <T extends PendingImport> Optional<T> confirm(Function<ImportAnswers, T> reader) {
        if (isInteractive()) {
            askOpenQuestions(reader);
        }
        while (true) {
            T pending = show(reader);
            Optional<String> amount = pending.preview().amount();
            if (amount.isEmpty()) {
                return Optional.empty();
            }
            if (!isInteractive()) {
                out.println("Nothing has changed yet. To import this, add --yes.");
                return Optional.empty();
            }
            if (pending.preview().items().stream().anyMatch(item -> !item.key().isEmpty())) {
                out.println("To correct something, type NAME=ANSWER, such as Two Sum=skip.");
            }
            String typed = prompt("Nothing has changed yet. Import " + amount.get() + "? [y/N]");
            int equals = typed.lastIndexOf('=');
            if (equals < 0) {
                return typed.matches("(?i)y|yes") ? Optional.of(pending) : Optional.empty();
            }
            given.put(
                    typed.substring(0, equals).strip(),
                    typed.substring(equals + 1).strip());
        }
    }

    /// An answer can settle or raise other questions, so this reads the input again after each one.
    private void askOpenQuestions(Function<ImportAnswers, ?> reader) {
        while (true) {
            var answers = new ImportAnswers(given);
            var _ = reader.apply(answers);
            Optional<ImportQuestion> next = answers.open().stream().findFirst();
            Optional<String> answer = next.flatMap(this::ask);
            if (answer.isEmpty()) {
                return;
            }
            given.put(next.orElseThrow().key(), answer.get());
        }
    }

    /// @return the id of a choice; empty if the user only pressed Enter
    public Optional<String> ask(ImportQuestion question) {
        out.println(DisplaySanitizer.of(question.text()));
        List<ImportQuestion.Choice> choices = question.choices();
        for (int i = 0; i < choices.size(); i++) {
            print((i + 1) + ") " + choices.get(i).label());
        }
        while (true) {
            String typed = prompt("Type 1 to " + choices.size() + ", or press Enter to skip the questions:");
            if (typed.isEmpty()) {
                return Optional.empty();
            }
            if (typed.matches("[1-9]") && Integer.parseInt(typed) <= choices.size()) {
                return Optional.of(choices.get(Integer.parseInt(typed) - 1).id());
            }
        }
    }

    /// Asks a yes-or-no question. Without a keyboard, the answer is no.
    public boolean agrees(String question) {
        return isInteractive()
                && prompt(DisplaySanitizer.of(question) + " [y/N]").matches("(?i)y|yes");
    }

    private String prompt(String text) {
        out.append(text).append(' ').flush();
        return keyboard.filter(Scanner::hasNextLine)
                .map(Scanner::nextLine)
                .orElse("")
                .strip();
    }

    /// Prints nothing if there are no lines.
    public void section(String heading, List<String> lines) {
        if (!lines.isEmpty()) {
            out.println(heading);
            lines.forEach(this::print);
        }
    }

    private void print(String line) {
        out.println("  " + DisplaySanitizer.of(line));
    }

    /// For cards and exports, which a script adds without a preview.
    public void addUnlessDeclined(PendingImport pending, Instant now) {
        if (!isInteractive()) {
            pending.add(now).forEach(out::println);
        } else if (confirm(_ -> pending).isPresent()) {
            pending.add(now).forEach(out::println);
            out.println(UNDO);
        }
    }
}
