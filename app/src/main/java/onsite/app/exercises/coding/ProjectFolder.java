package onsite.app.exercises.coding;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import onsite.app.platform.text.BadInputException;
import onsite.exercise.Language;

/// Finds the source files of a project with subfolders, and names them for a submission, which has no folders.
final class ProjectFolder {
    /// Tests, build output and other people's code.
    private static final Set<String> SKIPPED = Set.of(
            "test", "tests", "testdata", "target", "build", "out", "venv", "vendor", "node_modules", "__pycache__");

    private static final Pattern NOT_DESIGN =
            Pattern.compile("(?:module|package)-info\\.java|(?:test_.*|.*_test|conftest)\\.py");
    private static final Pattern JUNIT = Pattern.compile("(?m)^import (?:static )?org\\.(?:junit|testng)\\.");
    private static final Pattern RELATIVE_IMPORT = Pattern.compile("(?m)^[ \\t]*from \\.");
    private static final Pattern TYPE = Pattern.compile("\\b(?:class|record|struct)\\b");
    private static final int DEPTH_MAX = 16;
    private static final int FOLDERS_MAX = 2_000;

    private ProjectFolder() {}

    /// The source files of any language in a folder and below it, those nearest to the top first. Follows no links to
    /// folders.
    static List<Path> sources(Path top) {
        var sources = new ArrayList<Path>();
        var folders = new ArrayDeque<>(List.of(top));
        for (int count = 0; count < FOLDERS_MAX && !folders.isEmpty(); count++) {
            Path folder = folders.remove();
            try (Stream<Path> entries = Files.list(folder)) {
                for (Path entry :
                        entries.filter(it -> !name(it).startsWith(".")).sorted().toList()) {
                    if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                        if (!isSkipped(top.relativize(entry))) {
                            folders.add(entry);
                        }
                    } else if (isSource(entry)) {
                        sources.add(entry);
                    }
                }
            } catch (IOException e) {
                if (folder.equals(top)) {
                    throw new BadInputException(folder + " can't be read: " + e.getMessage() + ".", e);
                }
            }
        }
        return sources;
    }

    /// Below Maven's `src/main`, a package may have any name.
    private static boolean isSkipped(Path relative) {
        return relative.getNameCount() > DEPTH_MAX
                || (SKIPPED.contains(name(relative)) && !relative.startsWith(Path.of("src", "main")));
    }

    private static boolean isSource(Path file) {
        return Language.ofFileName(name(file)).filter(Language::isCore).isPresent()
                && !NOT_DESIGN.matcher(name(file)).matches()
                && Files.isRegularFile(file);
    }

    /// Reads the design. If it has types at the top, a subfolder only counts if the code imports it, so that a backup
    /// doesn't. `src` always counts.
    ///
    /// @param sources of one language
    /// @param given the names of the interviewer's files
    static Map<Path, String> read(Path top, List<Path> sources, Set<String> given, Function<Path, String> reader) {
        boolean isAtTop = sources.stream()
                .filter(file -> isAtTop(top, file) && !given.contains(name(file)))
                .anyMatch(file -> TYPE.matcher(reader.apply(file)).find());
        Map<Path, String> texts = new LinkedHashMap<>();
        List<Path> next = sources.stream()
                .filter(file ->
                        !isAtTop || isAtTop(top, file) || top.relativize(file).startsWith("src"))
                .toList();
        while (!next.isEmpty()) {
            next.forEach(file -> texts.put(file, reader.apply(file)));
            String code = String.join("\n", texts.values());
            next = sources.stream()
                    .filter(file -> !texts.containsKey(file) && isImported(name(parent(file)), code))
                    .toList();
        }
        texts.values().removeIf(text -> JUNIT.matcher(text).find());
        return texts;
    }

    private static boolean isAtTop(Path top, Path file) {
        return top.relativize(file).getNameCount() == 1;
    }

    /// Matches an import in Java or Python, an import path in Go, and a qualified name in Java.
    private static boolean isImported(String folder, String code) {
        String forms = "(?m)^[ \\t]*(?:import|from)\\b.*\\bNAME\\b|/NAME\"|\\bNAME\\.[A-Z]";
        return Pattern.compile(forms.replace("NAME", Pattern.quote(folder)))
                .matcher(code)
                .find();
    }

    /// Names the files. Java's keep their names. In Python and Go, `model/stock.py` becomes `model.stock.py`.
    ///
    /// @param texts by absolute path; not empty
    static Map<Path, String> names(Map<Path, String> texts, Set<String> given) {
        List<Path> own = texts.keySet().stream()
                .filter(file -> !given.contains(name(file)))
                .toList();
        Path root = importRoot(commonFolder(own.isEmpty() ? texts.keySet() : own), texts);
        return texts.keySet().stream()
                .collect(Collectors.toMap(
                        file -> file,
                        file -> name(file).endsWith(".java") || !file.startsWith(root)
                                ? name(file)
                                : dotted(root.relativize(file))));
    }

    private static Path commonFolder(Collection<Path> files) {
        Path common = parent(files.iterator().next());
        for (Path file : files) {
            while (!file.startsWith(common) && common.getParent() != null) {
                common = parent(common);
            }
        }
        return common;
    }

    /// The folder where Python's imports start. That's further up if the code is itself a package.
    private static Path importRoot(Path common, Map<Path, String> texts) {
        if (texts.keySet().stream().noneMatch(file -> name(file).endsWith(".py"))) {
            return common;
        }
        String code = String.join("\n", texts.values());
        for (Path folder = common; folder.getParent() != null; folder = parent(folder)) {
            String name = name(folder);
            boolean isShadowed = Files.exists(common.resolve(name)) || Files.exists(common.resolve(name + ".py"));
            String path = dotted(parent(folder).relativize(common));
            Pattern imported = Pattern.compile("(?m)^[ \\t]*(?:from|import) " + Pattern.quote(path) + "\\.");
            if (!isShadowed && imported.matcher(code).find()) {
                return parent(folder);
            }
        }
        boolean isRelative = texts.entrySet().stream()
                .anyMatch(file -> parent(file.getKey()).equals(common)
                        && RELATIVE_IMPORT.matcher(file.getValue()).find());
        return isRelative ? parent(common) : common;
    }

    private static String dotted(Path relative) {
        return StreamSupport.stream(parent(relative).spliterator(), false)
                        .filter(_ -> relative.getNameCount() > 1)
                        .map(folder -> folder.toString().replaceAll("\\W", "_") + ".")
                        .collect(Collectors.joining())
                + name(relative);
    }

    private static Path parent(Path path) {
        Path parent = path.getParent();
        return parent == null ? path : parent;
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }
}
