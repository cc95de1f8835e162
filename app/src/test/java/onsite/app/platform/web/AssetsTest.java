package onsite.app.platform.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A wrong path only fails in a browser, and often only after a click. These tests find it in the source.
class AssetsTest {
    private static final Path STATIC = Path.of("src/main/resources/onsite/static");
    private static final Path SOURCES = Path.of("src/main/java");

    /// Static and dynamic imports, worklets, and the stylesheets that scripts load.
    private static final Pattern RELATIVE_PATH = Pattern.compile("[\"'](\\.\\.?/[\\w./-]+\\.(?:js|css))[\"']");

    private static final Pattern LIBRARY_IMPORT =
            Pattern.compile("(?m)(?:^(?:import|export|}).* from |^import |\\bimport\\()[\"']([^.\"'][^\"']*)[\"']");
    private static final Pattern SCRIPT_IN_TEMPLATE = Pattern.compile("(?<!KATEX \\+ )\"([\\w./-]+\\.js)\"");
    private static final Pattern FILE_IN_CLASS = Pattern.compile("\\burl\\(\"([\\w./-]+\\.(?:js|css|svg))\"\\)");

    private final Assets assets = Assets.load();

    private static List<Path> files(Path folder, String ending) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(
                            file -> Files.isRegularFile(file) && file.toString().endsWith(ending))
                    .toList();
        }
    }

    private static List<String> found(Pattern pattern, Path file) throws IOException {
        return pattern.matcher(Files.readString(file))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static String servedPath(Path file) {
        return STATIC.relativize(file).toString().replace(File.separatorChar, '/');
    }

    /// Also checks the source, because an earlier build may have left a copy on the class path.
    private boolean isServed(String path) {
        return assets.find(path).isPresent() && Files.exists(STATIC.resolve(path));
    }

    @Test
    void everyScriptIsServed() throws IOException {
        assertThat(files(STATIC, ".js"))
                .map(AssetsTest::servedPath)
                .isNotEmpty()
                .allMatch(this::isServed);
    }

    @Test
    void everyRelativePathInAScriptIsServed() throws IOException {
        for (Path script : files(STATIC, ".js")) {
            URI address = URI.create(servedPath(script));
            assertThat(found(RELATIVE_PATH, script))
                    .as("the paths in %s", address)
                    .allMatch(path -> isServed(address.resolve(path).toString()));
        }
    }

    @Test
    void everyImportedLibraryIsInTheImportMap() throws IOException {
        List<String> libraries = new ArrayList<>();
        for (Path script : files(STATIC, ".js")) {
            libraries.addAll(found(LIBRARY_IMPORT, script));
        }
        // The launcher downloads the Vim keys, so the tests' class path lacks them.
        libraries.removeIf(name -> name.startsWith("@replit/codemirror-vim"));

        String importMap = assets.importMap().toString();
        assertThat(libraries).isNotEmpty().allMatch(name -> importMap.contains('"' + name + "\":"));
    }

    @Test
    void everyPreloadedModuleIsServed() {
        String prefix = "/assets/" + assets.hash() + "/";
        assertThat(assets.moduleUrls())
                .isNotEmpty()
                .allMatch(url -> assets.find(url.substring(prefix.length())).isPresent());
    }

    @Test
    void everyScriptThatATemplateOrAClassNamesIsServed() throws IOException {
        List<String> named = new ArrayList<>();
        for (Path template : files(SOURCES, ".jte")) {
            named.addAll(found(SCRIPT_IN_TEMPLATE, template));
        }
        for (Path source : files(SOURCES, ".java")) {
            named.addAll(found(FILE_IN_CLASS, source));
        }
        assertThat(named).isNotEmpty().allMatch(this::isServed);
    }

    @Test
    void anUnknownFileInAFolderHasNoAddress() {
        assertThatIllegalArgumentException().isThrownBy(() -> assets.url("editor/missing.js"));
    }
}
