package onsite.app.platform.problemlists;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiFunction;
import onsite.catalog.Diagnostics;
import onsite.catalog.file.UnreadableFileException;
import onsite.catalog.file.UntrustedFolder;
import onsite.catalog.yaml.YamlBinder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads a YAML file at the top of the content folder, and logs its errors.
public final class ContentYamlFile {
    private static final Logger log = LoggerFactory.getLogger(ContentYamlFile.class);

    private ContentYamlFile() {}

    /// Empty if there is no such file, or if it can't be read.
    public static <T> Optional<T> read(Path content, String name, BiFunction<YamlBinder, String, T> reader) {
        var diagnostics = new Diagnostics();
        Optional<T> read = Optional.empty();
        try {
            UntrustedFolder folder = UntrustedFolder.open(content);
            if (folder.has(name)) {
                var binder = new YamlBinder(diagnostics.in(Path.of(name)));
                read = Optional.of(reader.apply(binder, folder.read(name)));
            }
        } catch (UnreadableFileException e) {
            diagnostics.add(Path.of(name), e);
        }
        diagnostics.all().forEach(each -> log.warn("{}", each));
        return read;
    }
}
