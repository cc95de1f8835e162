package onsite.objectdesign;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import onsite.catalog.Diagnostic;
import onsite.catalog.Diagnostics;
import onsite.catalog.ExerciseFolders;
import onsite.catalog.file.UnreadableFileException;
import onsite.catalog.file.UntrustedFolder;
import onsite.catalog.yaml.YamlBinder;
import onsite.exercise.Difficulty;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.objectdesign.ObjectDesign.Edition;

/// The object designs loaded from a content folder, with diagnostics for the invalid ones.
///
/// @param designs the valid ones
public record ObjectDesignCatalog(SortedMap<Slug, ObjectDesign> designs, List<Diagnostic> diagnostics) {
    private static final String OBJECTS = "objects";

    public ObjectDesignCatalog {
        designs = Collections.unmodifiableSortedMap(new TreeMap<>(designs));
        diagnostics = diagnostics.stream().sorted().toList();
    }

    private record About(
            String name, List<String> aliases, Difficulty difficulty, Optional<String> refactoring, int minutes) {}

    /// Reads every folder below `objects/`. An author's mistake becomes a diagnostic.
    public static ObjectDesignCatalog read(Path contentRoot) {
        var diagnostics = new Diagnostics();
        ExerciseFolders.Reader<ObjectDesign> reader = (type, slug) ->
                new Reader(type.folder(slug.text()), Path.of(OBJECTS, slug.text()), diagnostics).read(slug);
        var designs = new ExerciseFolders(OBJECTS, "design", "parking-lot").read(contentRoot, diagnostics, reader);
        return new ObjectDesignCatalog(designs, diagnostics.all());
    }

    /// Reads one design. Each stage has only the files that changed.
    private record Reader(UntrustedFolder folder, Path shown, Diagnostics diagnostics) {

        Optional<ObjectDesign> read(Slug slug) {
            int before = diagnostics.all().size();
            try {
                Optional<About> about = new YamlBinder(diagnostics.in(shown.resolve("design.yaml")))
                        .defaultValue("aliases", List.of())
                        .range("minutes", 10, 90)
                        .read(folder.read("design.yaml"), About.class);
                List<DesignStage> stages = stages();
                boolean refactoring = about.flatMap(About::refactoring).isPresent();
                if (refactoring
                        && stages.stream().anyMatch(stage -> stage.tangled().isEmpty())) {
                    diagnostics.add(shown, 0, "a refactoring starts with the code in tangled/stage-1");
                }
                ScenarioSetupLegend legend = ScenarioSetupLegend.read(folder.read("scenarios.md"));
                String talk = folder.read("interview.md");
                var java = new Edition(stages, talk);
                var editions = new EnumMap<>(Map.of(Language.JAVA, java));
                for (Language language : List.of(Language.PYTHON, Language.GO)) {
                    if (folder.has(language.id())) {
                        editions.put(language, translated(java, language, refactoring));
                    }
                }

                return diagnostics.all().size() > before
                        ? Optional.empty()
                        : about.map(it -> new ObjectDesign(
                                slug,
                                it.name(),
                                it.aliases(),
                                it.difficulty(),
                                it.refactoring(),
                                it.minutes(),
                                stages,
                                legend,
                                talk,
                                editions));
            } catch (UnreadableFileException e) {
                diagnostics.add(shown, e);
                return Optional.empty();
            }
        }

        private List<DesignStage> stages() throws UnreadableFileException {
            var stages = new ArrayList<DesignStage>();
            var given = new TreeMap<String, String>();
            var reference = new TreeMap<String, String>();
            var tangled = new TreeMap<String, String>();
            String play = "";
            var mistakes = diagnostics.in(shown.resolve("scenarios.md"));
            List<Scenario> scenarios = ScenarioParser.read(folder.read("scenarios.md"), mistakes);
            for (int number = 1; folder.has("stage-" + number); number++) {
                int stage = number;
                UntrustedFolder files = folder.folder("stage-" + number);
                given.putAll(files.readAll("given"));
                reference.putAll(files.readAll("solution"));
                if (folder.has("tangled")) {
                    tangled.putAll(folder.folder("tangled").readAll("stage-" + number));
                }
                if (files.has("Play.java")) {
                    play = files.read("Play.java");
                }
                String statement = files.read("statement.md");
                stages.add(new DesignStage(
                        number,
                        title(statement, shown.resolve("stage-" + number + "/statement.md")),
                        statement.substring(statement.indexOf('\n') + 1).strip(),
                        given,
                        reference,
                        tangled,
                        play,
                        scenarios.stream().filter(it -> it.stage() <= stage).toList(),
                        wrong(files, reference),
                        Optional.empty()));
            }
            if (stages.isEmpty()) {
                diagnostics.add(shown, 0, "there is no stage: write stage-1/statement.md");
            }
            return stages;
        }

        /// The folder of a language is laid out like that of the design, but only has code.
        ///
        /// @param refactoring whether the first tangled solution is the starter of every stage
        private Edition translated(Edition java, Language language, boolean refactoring)
                throws UnreadableFileException {
            UntrustedFolder root = folder.folder(language.id());
            Path where = shown.resolve(language.id());
            LanguageSpecificWording wording = LanguageSpecificWording.read(
                    root.read("wording.md"),
                    java.stages().stream()
                            .map(DesignStage::statement)
                            .collect(Collectors.joining("\n", "", "\n" + java.talk())),
                    diagnostics.in(where.resolve("wording.md")));
            var stages = new ArrayList<DesignStage>();
            var given = new TreeMap<String, String>();
            var starter = new TreeMap<String, String>();
            var reference = new TreeMap<String, String>();
            var tangled = new TreeMap<String, String>();
            String play = "";
            for (DesignStage original : java.stages()) {
                String name = "stage-" + original.number();
                UntrustedFolder files = root.folder(name);
                given.putAll(files.readAll("given"));
                reference.putAll(files.readAll("solution"));
                if (root.has("tangled")) {
                    tangled.putAll(root.folder("tangled").readAll(name));
                }
                if (!refactoring) {
                    starter.putAll(files.readAll("starter"));
                } else if (original.number() == 1) {
                    starter.putAll(tangled);
                }
                if (play.isEmpty() || files.has(StageCompiler.play(language))) {
                    play = files.read(StageCompiler.play(language));
                }
                if (starter.isEmpty() || tangled.isEmpty()) {
                    diagnostics.add(
                            where,
                            0,
                            refactoring ? "write tangled/stage-1" : "write stage-1/starter and tangled/stage-1");
                    break;
                }
                stages.add(new DesignStage(
                        original.number(),
                        original.title(),
                        wording.of(original.statement()),
                        given,
                        reference,
                        tangled,
                        play,
                        original.scenarios(),
                        wrong(files, reference),
                        Optional.of(new DesignStage.Translation(language, starter, original))));
            }
            return new Edition(stages, wording.of(java.talk()));
        }

        private String title(String statement, Path file) {
            String first = statement.lines().findFirst().orElse("");
            if (!first.startsWith("# ")) {
                diagnostics.add(
                        file,
                        1,
                        "the first line is what the interviewer says, such as # “Now charge by the" + " hour.”");
                return "";
            }
            return first.substring(2).strip();
        }

        private static List<DesignStage.Wrong> wrong(UntrustedFolder files, SortedMap<String, String> reference)
                throws UnreadableFileException {
            var wrong = new ArrayList<DesignStage.Wrong>();
            if (files.has("wrong")) {
                UntrustedFolder all = files.folder("wrong");
                for (String name : all.names()) {
                    var changed = new TreeMap<>(reference);
                    changed.putAll(all.readAll(name));
                    String about = changed.remove("about.md");
                    wrong.add(new DesignStage.Wrong(new Slug(name), about == null ? "" : about.strip(), changed));
                }
            }
            return wrong;
        }
    }
}
