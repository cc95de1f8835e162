package onsite.app.study.imports;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.drawing.CanvasInsertion;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.SizeLimit;
import onsite.app.study.importpreview.ImportAnswers;
import onsite.app.study.importpreview.ImportPreview;
import onsite.app.study.importpreview.ImportQuestion.Choice;
import onsite.app.study.importpreview.SideBySide;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.text.HumanFormat;
import onsite.simulation.design.ComponentKind;
import onsite.systemdesign.drawing.DiagramLayout;
import onsite.systemdesign.drawing.PartType;
import onsite.systemdesign.imports.BoxReading;
import onsite.systemdesign.imports.DrawingImporter;
import onsite.systemdesign.imports.DrawingReader;
import onsite.systemdesign.imports.ImportedDrawing;
import onsite.systemdesign.imports.ImportedDrawing.Box;
import onsite.systemdesign.imports.ImportedDrawing.Role;

/// A drawing, as the user corrected it box by box. It stores nothing, but becomes a design for the simulator.
///
/// @param design in YAML, with the drawing's layout
record DrawingImport(ImportPreview preview, String design) {
    static final SizeLimit SIZE = new SizeLimit(50, "a drawing", "Save only the part that you need.");

    private static final String CLIENT = "client";
    private static final List<Choice> ROLES = Stream.of(
                    Stream.of(new Choice(CLIENT, "Client")),
                    Stream.of(ComponentKind.values()).map(kind -> new Choice(kind.id(), PartType.label(kind))),
                    Stream.of(ImportAnswers.SKIP))
            .flatMap(choices -> choices)
            .toList();

    /// @throws BadInputException if it isn't a drawing that Onsite reads, or is too large
    static DrawingImport of(String text, ImportAnswers answers) {
        try {
            return of(DrawingReader.read(text), answers);
        } catch (IllegalArgumentException e) {
            throw new BadInputException(String.valueOf(e.getMessage()), e);
        }
    }

    private static DrawingImport of(ImportedDrawing drawn, ImportAnswers answers) {
        Map<Box, String> keys = keys(drawn);
        ImportedDrawing drawing = corrected(drawn, keys, answers);
        Map<String, BoxReading> readings = BoxReading.of(drawing).stream()
                .collect(Collectors.toMap(
                        reading -> reading.box().id(), reading -> reading, (first, _) -> first, LinkedHashMap::new));
        List<SideBySide.Row> rows = new ArrayList<>();
        keys.forEach((box, key) -> {
            Optional<BoxReading> reading = Optional.ofNullable(readings.get(box.id()));
            String role = reading.map(it -> id(it.role())).orElse(ImportAnswers.SKIP.id());
            var _ = answers.ask(key, "What is the " + key + "?", ROLES, Optional.of(role));
            String original = box.text().isBlank() ? "(no text) " + box.icon() : HumanFormat.oneLine(box.text());
            rows.add(new SideBySide.Row(
                    List.of(original),
                    key,
                    role,
                    reading.map(DrawingImport::note).orElse(""),
                    Optional.empty()));
        });

        DrawingImporter.Result imported =
                DrawingImporter.into(DrawingImporter.ASSUMED_LOAD, settled(drawing, readings.values()), false);
        String found = "Found %s and %s."
                .formatted(
                        HumanFormat.count(drawn.boxes().size(), "box", "boxes"),
                        HumanFormat.count(drawn.links().size(), "arrow"));
        List<String> summary = Stream.of(found, guesses(readings.values()), imported.notice())
                .filter(text -> !text.isEmpty())
                .toList();
        var preview = new ImportPreview(
                Optional.empty(), summary, List.of(), List.of(), SideBySide.of(List.of(), rows, List.of()));
        return new DrawingImport(preview, DiagramLayout.with(imported.text(), CanvasInsertion.of(imported, Map.of())));
    }

    /// The preview asks about the guesses, so the importer needn't.
    private static ImportedDrawing settled(ImportedDrawing drawing, Collection<BoxReading> readings) {
        ImportedDrawing settled = drawing;
        for (BoxReading reading : readings) {
            settled = reading.isGuess() ? settled.withRole(reading.box().id(), reading.role()) : settled;
        }
        return settled;
    }

    private static String guesses(Collection<BoxReading> readings) {
        List<String> names = readings.stream()
                .filter(BoxReading::isGuess)
                .map(BoxReading::name)
                .distinct()
                .toList();
        return names.isEmpty() ? "" : "Onsite had to guess about " + HumanFormat.list(names, "and") + ".";
    }

    /// A box's name, with a number if another box has it, too.
    private static Map<Box, String> keys(ImportedDrawing drawing) {
        Map<String, Integer> counts = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        Map<Box, String> keys = new LinkedHashMap<>();
        for (BoxReading reading : BoxReading.of(drawing)) {
            int count = counts.merge(reading.name(), 1, Integer::sum);
            keys.put(reading.box(), "box " + reading.name() + (count == 1 ? "" : " (" + count + ")"));
        }
        return keys;
    }

    private static ImportedDrawing corrected(ImportedDrawing drawn, Map<Box, String> keys, ImportAnswers answers) {
        ImportedDrawing drawing = drawn;
        for (Box box : drawn.boxes()) {
            String key = keys.getOrDefault(box, "");
            Optional<Role> role = answers.typed(key, DrawingImport::role);
            if (role.isPresent()) {
                drawing = drawing.withRole(box.id(), role.get());
            } else if (answers.skips(key)) {
                drawing = drawing.without(box.id());
            }
        }
        return drawing;
    }

    private static Optional<Role> role(String id) {
        return id.equals(CLIENT)
                ? Optional.of(new ImportedDrawing.Client())
                : KebabCaseEnum.of(ComponentKind.class, id).map(ImportedDrawing.Part::new);
    }

    private static String id(Role role) {
        return switch (role) {
            case ImportedDrawing.Client _ -> CLIENT;
            case ImportedDrawing.Part(ComponentKind kind) -> kind.id();
        };
    }

    private static String note(BoxReading reading) {
        String calls = reading.callees().isEmpty() ? "" : "Calls " + HumanFormat.list(reading.callees(), "and") + ".";
        return ((reading.isGuess() ? "This is a guess. " : "") + calls).strip();
    }
}
