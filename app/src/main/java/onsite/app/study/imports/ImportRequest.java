package onsite.app.study.imports;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.career.applications.ApplicationImport;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.files.Documents;
import onsite.app.platform.files.FileText;
import onsite.app.platform.files.Spreadsheets;
import onsite.app.platform.rounds.ImportedRoundValidator;
import onsite.app.platform.store.export.ExportArchive;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.DisplaySanitizer;
import onsite.app.platform.text.TextFileDecoder;
import onsite.app.study.anki.AnkiImport;
import onsite.app.study.anki.CardImport;
import onsite.app.study.historyimport.HistoryImport;
import onsite.app.study.historyimport.HistoryReader;
import onsite.app.study.historyimport.ListImport;
import onsite.app.study.historyimport.SolutionFolder;
import onsite.app.study.historyimport.SolutionFolderReader;
import onsite.app.study.importpreview.ImportAnswers;
import onsite.app.study.importpreview.ImportQuestion;
import onsite.app.study.importpreview.PendingImport;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.text.HumanFormat;

/// One request to preview or confirm an import. The server keeps no copy of the input, so each step sends it again.
final class ImportRequest {
    static final String THIS_FILE = "This file";

    private final AppContext app;
    private final UserContext user;
    private final JsonNode options;
    private final Runnable requireJudge;
    private final ImportAnswers answers;
    private final String sheet;
    private final Optional<ImportKind> chosenKind;
    private Optional<ImportQuestion> kindQuestion = Optional.empty();
    private Optional<ImportQuestion> sheetQuestion = Optional.empty();
    private String note = "";

    /// @param options `confirmed`, `date` and `answers`; each may be missing
    /// @param requireJudge throws if no code may run
    ImportRequest(AppContext app, UserContext user, JsonNode options, Runnable requireJudge) {
        this.app = app;
        this.user = user;
        this.options = options;
        this.requireJudge = requireJudge;
        Map<String, String> given = strings("answers");
        this.sheet = Objects.requireNonNullElse(given.remove("sheet"), "");
        this.chosenKind =
                KebabCaseEnum.of(ImportKind.class, Objects.requireNonNullElse(given.remove(ImportKind.KEY), ""));
        this.answers = new ImportAnswers(given);
    }

    private Map<String, String> strings(String field) {
        Map<String, String> all = new HashMap<>();
        options.path(field).forEachEntry((key, value) -> all.put(key, value.asText()));
        return all;
    }

    List<ImportQuestion> questions() {
        return Stream.of(sheetQuestion.stream(), kindQuestion.stream(), answers.questions().stream())
                .flatMap(questions -> questions)
                .toList();
    }

    /// Sentences about what was left out of a file, and about corrections that name no problem; may be empty.
    String note() {
        Stream<String> unused = answers.unused().stream()
                .filter(answer -> answer.startsWith("line "))
                .map(answer -> "Onsite doesn't know " + DisplaySanitizer.quoted(answer.split("=", 2)[1])
                        + ". Pick a suggestion, or type LeetCode's number.");
        return Stream.concat(Stream.of(note), unused)
                .collect(Collectors.joining(" "))
                .strip();
    }

    private void onConverted(FileText file) {
        note = file.note();
        List<ImportQuestion.Choice> choices = file.sheets().stream()
                .map(name -> new ImportQuestion.Choice(name, name))
                .toList();
        sheetQuestion = file.sheets().stream()
                .findFirst()
                .map(read -> new ImportQuestion("sheet", "Which sheet is it?", choices, Optional.of(read)));
    }

    private boolean isConfirmed() {
        return options.path("confirmed").asBoolean();
    }

    /// Reads a file or pasted text from the page.
    ///
    /// @param replaced the keys of an export's differences to replace
    ImportView.Outcome file(BufferedInputStream upload, String name, List<String> replaced) throws IOException {
        ImportInput input = ImportInput.open(upload, name, sheet, this::onConverted);
        List<ImportKind> candidates = chosenKind.isPresent() ? List.of() : input.candidates(this::historyReader);
        Optional<ImportKind> kind = chosenKind;
        if (kind.isEmpty() && candidates.size() == 1) {
            kind = Optional.of(candidates.getFirst());
        }
        kindQuestion = Optional.of(ImportKind.question(kind));
        if (kind.isEmpty()) {
            return new ImportView.Nothing();
        }
        return switch (kind.get()) {
            case EXPORT -> export(input.in(), name, replaced, isConfirmed());
            case CARDS -> cards(input.in(), name, isConfirmed());
            case HISTORY -> history(name, input.text(HistoryReader.LIST_SIZE, THIS_FILE), SolutionFolder.EMPTY);
            case LIST -> list(name, input.text(HistoryReader.LIST_SIZE, THIS_FILE));
            case APPLICATIONS -> new ImportView.Applications(input.text(ApplicationImport.SIZE, THIS_FILE));
            case DRAWING -> {
                var drawing = DrawingImport.of(input.text(DrawingImport.SIZE, THIS_FILE), answers);
                yield new ImportView.Drawing(drawing.preview(), drawing.design());
            }
            case RESUME -> new ImportView.Resume(Documents.readFrom(input.in()).text());
            case QUESTION ->
                new ImportView.Question(Documents.readFrom(input.in()).text());
        };
    }

    /// A script's export or cards are added at once.
    ImportView.Outcome fileFromScript(BufferedInputStream in, String name, List<String> replaced) throws IOException {
        if (Spreadsheets.recognizes(in, name) || Documents.recognizes(in)) {
            return file(in, name, replaced);
        }
        if (!AnkiImport.recognizes(in, name)) {
            return export(in, name, replaced, true);
        }
        return new ImportInput(in, name, false).candidates(this::historyReader).getFirst() == ImportKind.CARDS
                ? cards(in, name, true)
                : file(in, name, replaced);
    }

    private ImportView.Outcome export(InputStream in, String name, List<String> replaced, boolean adds)
            throws IOException {
        var archive = new ExportArchive(app.store(), user.journal(), ImportedRoundValidator::check);
        return archive.open(in, THIS_FILE, Optional.of(ExportArchive.SIZE), export -> {
            var pending = new ExportImport(export, name, each -> replaced.contains(each.key()));
            return adds ? new ImportView.Merged(pending.merge(app.now())) : new ImportView.Previewed(pending.preview());
        });
    }

    private ImportView.Outcome cards(BufferedInputStream in, String name, boolean adds) throws IOException {
        var cards = new CardImport(AnkiImport.read(in, THIS_FILE, app.decks(), answers), name, user.journal());
        return adds
                ? new ImportView.Added(cards.add(app.now()), "/cards", "See your cards")
                : new ImportView.Previewed(cards.preview());
    }

    /// Reads the options `list`, and a `path` or `files` with their folder's `name`. Files that aren't UTF-8 are in
    /// `encoded`, as Base64, and `tooLarge` names those that weren't sent.
    ImportView.Outcome folder(boolean inGroup) {
        String path = options.path("path").asText().strip();
        if (!path.isEmpty() && inGroup) {
            throw new BadInputException("A group's server can't read your folders. Upload the folder instead.");
        }
        Path home = Path.of(System.getProperty("user.home"));
        return history(
                path.isEmpty() ? options.path("name").asText() : path,
                options.path("list").asText(),
                path.isEmpty() ? uploaded() : SolutionFolderReader.read(home.resolve(path.replaceFirst("^~/", ""))));
    }

    private SolutionFolder uploaded() {
        Map<String, String> files = strings("files");
        try {
            strings("encoded")
                    .forEach((name, bytes) -> files.put(
                            name, TextFileDecoder.decode(Base64.getDecoder().decode(bytes))));
        } catch (IllegalArgumentException e) {
            throw new BadInputException("The files in 'encoded' must be Base64.", e);
        }
        Set<String> tooLarge =
                options.path("tooLarge").valueStream().map(JsonNode::asText).collect(Collectors.toSet());
        return new SolutionFolder(files, tooLarge, Map.of());
    }

    private HistoryReader historyReader() {
        return new HistoryReader(app.content(), app.installed(), app.now().atZone(app.zone()));
    }

    private ImportView.Outcome history(String source, String list, SolutionFolder folder) {
        HistoryImport found = historyReader()
                .prepare(
                        list,
                        folder,
                        options.path("date").asText(),
                        answers,
                        user.journal(),
                        user.practice().now());
        if (!isConfirmed()) {
            return new ImportView.Previewed(found.preview());
        }
        if (found.needsJudge()) {
            requireJudge.run();
        }
        List<String> sentences = add(source, found);
        app.submissions().judgeImported();
        return new ImportView.Added(sentences, "/today", "See what's next");
    }

    private ImportView.Outcome list(String source, String text) {
        var input = new ListImport.Input(source, text, options.path("date").asText());
        var found = new ListImport(
                app.content(),
                historyReader(),
                input,
                answers,
                user.journal(),
                user.practice().now());
        return isConfirmed()
                ? new ImportView.Added(add(source, found), "/lists", "See your lists")
                : new ImportView.Previewed(found.preview());
    }

    private List<String> add(String source, PendingImport found) {
        List<String> sentences = new ArrayList<>(user.journal().imports().from(source, () -> found.add(app.now())));
        if (!answers.open().isEmpty()) {
            sentences.add("Left out whatever depends on "
                    + HumanFormat.count(answers.open().size(), "unanswered question") + ".");
        }
        return sentences;
    }
}
